package redisha.render;

import freemarker.cache.ClassTemplateLoader;
import freemarker.cache.ConditionalTemplateConfigurationFactory;
import freemarker.cache.FileNameGlobMatcher;
import freemarker.cache.FirstMatchTemplateConfigurationFactory;
import freemarker.core.Environment;
import freemarker.core.TemplateConfiguration;
import freemarker.core.TemplateNumberFormat;
import freemarker.core.TemplateNumberFormatFactory;
import freemarker.template.Configuration;
import freemarker.template.Template;
import freemarker.template.TemplateException;
import freemarker.template.TemplateExceptionHandler;
import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateNumberModel;
import freemarker.template.utility.DeepUnwrap;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import redisha.finding.SimilarWord;
import redisha.model.Release;
import redisha.values.expression.Expression;
import redisha.yaml.JsonWriter;

/**
 * The FreeMarker templates of {@code /templates}. Interpolations are written {@code [=...]}, since {@code ${...}} means
 * something to shells and to HAProxy. Each is escaped for the language that the name of the template ends in: in a YAML
 * template a text becomes a string whatever it looks like, and a number stays a number. Templates
 * find the decisions in {@code release} and all values in {@code values}, and have functions besides those of FreeMarker:
 * {@code node(value)} writes any value as YAML, {@code texts(map)} makes texts of the values of a map, which may be missing, and
 * {@code base64(text)} is for Secrets. docs/internals/recipes.md explains those for checks:
 * {@code on}, {@code text}, {@code number}, {@code closest}.
 * {@link Library} has those that read a format.
 */
public final class Templates {
    private static final Configuration CONFIGURATION = configuration();

    private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");
    private static final Map<String, String> SOURCES = new ConcurrentHashMap<>();

    private Templates() {}

    /** The text of any file below {@code templates/}. */
    public static String source(String path) {
        return SOURCES.computeIfAbsent(path, Templates::read);
    }

    private static String read(String path) {
        try (InputStream in = Templates.class.getResourceAsStream("/templates/" + path)) {
            return new String(Objects.requireNonNull(in, path).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For reading its syntax; some escaping must be on, or FreeMarker refuses {@code ?no_esc}. */
    static Template parse(String name, String source) {
        TemplateConfiguration escaped = escaping(Escaping.SHELL);
        escaped.setParentConfiguration(CONFIGURATION);
        try {
            return new Template(name, name, new StringReader(source), CONFIGURATION, escaped, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Renders a template.
     *
     * @param name its path below {@code templates/} without {@code .ftl}
     * @param more what it finds besides the release and its values
     */
    static String render(String name, Release release, Map<String, Object> more) {
        Map<String, Object> model = new HashMap<>(more);
        model.put("release", release);
        model.put("values", release.values());
        return render(name, model);
    }

    /** The same for a template that finds only these variables. */
    public static String render(String name, Map<String, Object> model) {
        StringWriter out = new StringWriter();
        try {
            CONFIGURATION.getTemplate(name + ".ftl").process(model, out);
        } catch (IOException | TemplateException e) {
            throw new IllegalStateException("template " + name + ": " + e.getMessage(), e);
        }
        return out.toString();
    }

    /** Parses a template for a later {@link #render}, which also reports what is wrong with it. */
    static void load(String name) {
        try {
            CONFIGURATION.getTemplate(name + ".ftl");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Configuration configuration() {
        Configuration configuration = new Configuration(Configuration.VERSION_2_3_34);
        configuration.setTemplateLoader(new ClassTemplateLoader(Templates.class, "/templates"));
        configuration.setDefaultEncoding("UTF-8");
        configuration.setLocale(Locale.ROOT);
        configuration.setInterpolationSyntax(Configuration.SQUARE_BRACKET_INTERPOLATION_SYNTAX);
        configuration.setTemplateExceptionHandler(TemplateExceptionHandler.RETHROW_HANDLER);
        configuration.setLogTemplateExceptions(false);
        configuration.setWrapUncheckedExceptions(true);
        configuration.setFallbackOnNullLoopVariable(false);
        // No template has a version of its own for a language.
        configuration.setLocalizedLookup(false);
        configuration.setNumberFormat("computer");
        configuration.setCustomNumberFormats(Map.of("yaml", new YamlNumbers()));
        configuration.setSharedVariable("node", (TemplateMethodModelEx) Templates::node);
        configuration.setSharedVariable("sorted", (TemplateMethodModelEx) Templates::sorted);
        configuration.setSharedVariable("texts", (TemplateMethodModelEx) Templates::texts);
        configuration.setSharedVariable("base64", (TemplateMethodModelEx) Templates::base64);
        configuration.setSharedVariable("on", (TemplateMethodModelEx) given -> Expression.isTrue(plain(given, 0)));
        configuration.setSharedVariable("text", (TemplateMethodModelEx) Templates::text);
        configuration.setSharedVariable("number", (TemplateMethodModelEx) Templates::number);
        configuration.setSharedVariable("closest", (TemplateMethodModelEx) Templates::closest);
        configuration.setSharedVariable("valueAt", (TemplateMethodModelEx) Templates::valueAt);
        for (String name : Library.NAMES) {
            configuration.setSharedVariable(name, new Library(name));
        }
        TemplateConfiguration yaml = escaping(Escaping.YAML);
        yaml.setNumberFormat("@yaml");
        configuration.setTemplateConfigurations(new FirstMatchTemplateConfigurationFactory(
                        files("*.yaml.ftl", yaml),
                        files("*.sh.ftl", escaping(Escaping.SHELL)),
                        files("*.cfg.ftl", escaping(Escaping.SHELL)),
                        files("*.conf.ftl", escaping(Escaping.REDIS)))
                .allowNoMatch(true));
        return configuration;
    }

    private static Object valueAt(List<?> given) throws TemplateModelException {
        Object value = plain(given, 0);
        for (String key : plain(given, 1).toString().split("\\.")) {
            value = value instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return value;
    }

    private static TemplateConfiguration escaping(Escaping escaping) {
        TemplateConfiguration configuration = new TemplateConfiguration();
        configuration.setOutputFormat(escaping);
        return configuration;
    }

    private static ConditionalTemplateConfigurationFactory files(String names, TemplateConfiguration configuration) {
        return new ConditionalTemplateConfigurationFactory(new FileNameGlobMatcher(names), configuration);
    }

    private static Object node(List<?> arguments) throws TemplateModelException {
        Object value = DeepUnwrap.unwrap((TemplateModel) arguments.get(0));
        return Escaping.YAML.fromMarkup(JsonWriter.compact(value));
    }

    private static Object texts(List<?> arguments) throws TemplateModelException {
        Map<String, String> texts = new LinkedHashMap<>();
        if (DeepUnwrap.unwrap((TemplateModel) arguments.get(0)) instanceof Map<?, ?> map) {
            map.forEach((key, value) -> {
                if (value != null) {
                    texts.put(key.toString(), value.toString());
                }
            });
        }
        return texts;
    }

    /** By code points, as Helm sorts; FreeMarker's own order is that of a language. */
    private static Object sorted(List<?> arguments) throws TemplateModelException {
        return ((List<?>) DeepUnwrap.unwrap((TemplateModel) arguments.get(0)))
                .stream()
                        .sorted(Comparator.comparing(
                                text -> text.toString().codePoints().toArray(), Arrays::compare))
                        .toList();
    }

    private static Object plain(List<?> arguments, int index) throws TemplateModelException {
        return DeepUnwrap.unwrap((TemplateModel) arguments.get(index));
    }

    private static String text(List<?> arguments) throws TemplateModelException {
        return Objects.toString(plain(arguments, 0), "");
    }

    private static Object number(List<?> arguments) throws TemplateModelException {
        String text = text(arguments);
        return WHOLE.matcher(text).matches() ? Long.parseLong(text) : 0;
    }

    /** Of the known words, the first with the fewest mistakes; empty when all have too many. */
    private static Object closest(List<?> arguments) throws TemplateModelException {
        String typed = text(arguments);
        String best = "";
        int allowed = ((Number) plain(arguments, 2)).intValue();
        for (Object known : (List<?>) plain(arguments, 1)) {
            int mistakes = SimilarWord.distance(typed, known.toString());
            if (mistakes <= allowed) {
                best = known.toString();
                allowed = mistakes - 1;
            }
        }
        return best;
    }

    private static Object base64(List<?> arguments) {
        byte[] bytes = arguments.get(0).toString().getBytes(StandardCharsets.UTF_8);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Writes numbers unescaped, since an escaped one would be a string. */
    private static final class YamlNumbers extends TemplateNumberFormatFactory {
        @Override
        public TemplateNumberFormat get(String parameters, Locale locale, Environment environment) {
            return new TemplateNumberFormat() {
                @Override
                public Object format(TemplateNumberModel number) throws TemplateModelException {
                    return Escaping.YAML.fromMarkup(formatToPlainText(number));
                }

                @Override
                public String formatToPlainText(TemplateNumberModel number) throws TemplateModelException {
                    return number.getAsNumber().toString();
                }

                @Override
                public boolean isLocaleBound() {
                    return false;
                }

                @Override
                public String getDescription() {
                    return "YAML";
                }
            };
        }
    }
}
