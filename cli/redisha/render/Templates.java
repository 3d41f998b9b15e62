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
import freemarker.template.TemplateModelException;
import freemarker.template.TemplateNumberModel;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import redisha.model.Release;
import redisha.yaml.JsonReader;

/**
 * The FreeMarker templates of {@code /templates}. Interpolations are written {@code [=...]}, since {@code ${...}} means
 * something to shells and to HAProxy. Each is escaped for the language that the name of the template ends in: in a YAML
 * template a text becomes a string whatever it looks like, and a number stays a number. Templates
 * find the decisions in {@code release} and all values in {@code values}, and have the {@link Functions}, the {@link Library}
 * and the directives of {@link Setter}.
 */
public final class Templates {
    private static final Configuration CONFIGURATION = configuration();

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
        model.put("release", release.derived());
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

    /** Renders a template that writes a comma and a JSON list for each of its results. */
    public static List<List<?>> rows(String name, Map<String, Object> model) {
        String json = "[[]" + render(name, model) + "]";
        List<List<?>> rows = new ArrayList<>();
        for (Object row : (List<?>)
                JsonReader.read(name, json.getBytes(StandardCharsets.UTF_8)).plain()) {
            rows.add((List<?>) row);
        }
        return rows.subList(1, rows.size());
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
        // The templates are in the jar, and cannot change.
        configuration.setTemplateUpdateDelayMilliseconds(Long.MAX_VALUE);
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
        configuration.setSharedVariable("derive", Setter.DERIVE);
        configuration.setSharedVariable("put", Setter.PUT);
        for (String name : Functions.NAMES) {
            configuration.setSharedVariable(name, new Functions(name));
        }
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

    private static TemplateConfiguration escaping(Escaping escaping) {
        TemplateConfiguration configuration = new TemplateConfiguration();
        configuration.setOutputFormat(escaping);
        return configuration;
    }

    private static ConditionalTemplateConfigurationFactory files(String names, TemplateConfiguration configuration) {
        return new ConditionalTemplateConfigurationFactory(new FileNameGlobMatcher(names), configuration);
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
