package redisha.chart;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.chart.translate.LineBreaks;
import redisha.chart.translate.Translator;
import redisha.check.Change;
import redisha.check.Facts;
import redisha.check.Found;
import redisha.check.Input;
import redisha.model.Project;
import redisha.model.Release;
import redisha.redis.LiveSetting;
import redisha.render.Checksum;
import redisha.render.ConfigFiles;
import redisha.render.Renderer;
import redisha.render.ScriptSet;
import redisha.render.ShippedScript;
import redisha.render.Templates;
import redisha.values.Key;
import redisha.yaml.JsonWriter;

/** The templates and scripts of a chart. They do not depend on its values. */
final class ChartTemplates {
    /** Written for Helm, in {@code templates/chart/}: they read the values and look into the cluster. */
    private static final List<String> HELPERS = List.of(
            "helpers",
            "library",
            "names",
            "values",
            "short",
            "typos",
            "questions",
            "release",
            "checks",
            "installed",
            "passwords",
            "cluster",
            "conflicts",
            "parent",
            "update",
            "files");

    private static final String PREPARE = "include \"" + Translator.PREFIX + "prepare\" .";

    private static final Pattern PREFIX =
            Pattern.compile("((?:include|define|print) \")" + Pattern.quote(Translator.PREFIX));

    /** A comment on lines of its own, before another one or before an action that trims the space around it anyway. */
    private static final Pattern COMMENT =
            Pattern.compile("(?m)^(?:\\{\\{| *\\{\\{- )/\\*((?:[^*]++|\\*(?!/))*+)\\*/}}\n(?=\\s*\\{\\{(?:- |/\\*))");

    /** What the helpers put into the context besides the values. */
    private static final Map<String, Type> VARIABLES = Map.ofEntries(
            Map.entry("release", Release.class),
            Map.entry("files", Map.class),
            Map.entry("healthFiles", Map.class),
            Map.entry("scripts", Map.class),
            Map.entry("memberScripts", List.class),
            Map.entry("proxyScripts", List.class),
            Map.entry("restoreScripts", Map.class),
            Map.entry("serviceTestScript", String.class),
            Map.entry("source", String.class),
            Map.entry("liveList", String.class),
            Map.entry("checksum", String.class),
            Map.entry("proxyChecksum", String.class),
            Map.entry("nextStep", String.class),
            Map.entry("ignored", List.class),
            Map.entry("warnings", List.class),
            Map.entry("checkStage", String.class),
            Map.entry("keepStage", String.class),
            Map.entry("found", Found.class),
            Map.entry("change", Change.class),
            Map.entry("input", Input.class),
            Map.entry("facts", Facts.class));

    private ChartTemplates() {}

    /** Each text by its path in the chart. */
    static Map<String, String> of(String chartName, Key values) {
        Translator translator = new Translator(Templates::source, values, VARIABLES);
        Map<String, String> files = new TreeMap<>();
        for (String object : Stream.concat(Renderer.OBJECTS.stream(), Renderer.SCRIPTS.stream())
                .toList()) {
            files.put(
                    "templates/" + object + ".yaml", translator.translate("objects/" + object + ".yaml.ftl", PREPARE));
        }
        files.put("templates/tests/service.yaml", translator.translate("objects/test-service.yaml.ftl", PREPARE));
        files.put("templates/NOTES.txt", translator.translate("chart/NOTES.txt.ftl", PREPARE));
        mounted().filter(path -> !ConfigFiles.isScript(path)).forEach(path -> translator.define(path + ".ftl"));
        translator.define("release/index.ftl");
        translator.define("checks/index.ftl");
        translator.define("checks/update.ftl");
        translator.define("update/keep.ftl");
        translator.definitions().forEach((name, text) -> files.put("templates/parts/_" + name + ".tpl", text));
        files.put(
                "templates/values/check.yaml",
                Translator.origin("chart/check.yaml") + Templates.source("chart/check.yaml"));
        HELPERS.forEach(name -> files.put("templates/_" + name + ".tpl", helper(name)));
        // All charts of a release share their named templates, and another one may bundle another version of this.
        String prefix = chartName + "-" + Project.VERSION + ".";
        files.replaceAll((path, text) -> PREFIX.matcher(text).replaceAll(found -> found.group(1) + prefix));
        files.replaceAll((path, text) -> LineBreaks.added(text));
        mounted().filter(ConfigFiles::isScript).forEach(path -> files.put("files/" + path, ShippedScript.of(path)));
        return files;
    }

    private static Stream<String> mounted() {
        return Stream.concat(
                        Stream.of(
                                ConfigFiles.CONFIGURATION,
                                ConfigFiles.ADOPTED,
                                ConfigFiles.HEALTH,
                                ConfigFiles.TEST,
                                ConfigFiles.RESTORE),
                        Stream.of(ScriptSet.values()).map(ScriptSet::paths))
                .flatMap(List::stream)
                .distinct();
    }

    private static String helper(String name) {
        String path = "chart/_" + name + ".tpl";
        Matcher comments = COMMENT.matcher(Templates.source(path));
        return Translator.heading(path, comments.lookingAt() ? comments.group(1) : "")
                + comments.replaceAll("")
                        .replace("@VERSION@", Release.CHART_VERSION)
                        .replace("@MADE_BY@", Project.VERSION)
                        .replace("@REPEATS@", Integer.toString(Checksum.REPEATS))
                        .replace(" @CONFIGURATION@", arguments(ConfigFiles.CONFIGURATION))
                        .replace(" @ADOPTED@", arguments(ConfigFiles.ADOPTED))
                        .replace(" @SCRIPTS@", scriptSets())
                        .replace(" @MEMBER_FILES@", arguments(Checksum.OF_MEMBERS))
                        .replace(" @PROXY_FILES@", arguments(Checksum.OF_PROXIES))
                        .replace(" @MEMBER_SCRIPTS@", purposes(ScriptSet.OF_MEMBERS))
                        .replace(" @PROXY_SCRIPTS@", purposes(ScriptSet.OF_PROXIES))
                        .replace(
                                " @LIVE_LIST@",
                                arguments(List.of(LiveSetting.list().split(","))))
                        .replace(" @LIVE_REDIS@", livePattern("redis"))
                        .replace(" @LIVE_SENTINEL@", livePattern("sentinel"))
                        .replace(" @HEALTH@", arguments(ConfigFiles.HEALTH))
                        .replace(" @TEST@", arguments(ConfigFiles.TEST))
                        .replace(" @RESTORE@", arguments(ConfigFiles.RESTORE));
    }

    private static String scriptSets() {
        return Stream.of(ScriptSet.values())
                .map(set -> "\n        " + JsonWriter.compact(set.purpose()) + " (list" + arguments(set.paths()) + ")")
                .collect(Collectors.joining());
    }

    private static String purposes(List<ScriptSet> sets) {
        return arguments(sets.stream().map(ScriptSet::purpose).toList());
    }

    /** In parts, so that the lines stay short. */
    private static String livePattern(String server) {
        return arguments(List.of(LiveSetting.pattern(server, "GROUP").split("(?<=\\|)")));
    }

    private static String arguments(List<String> paths) {
        return paths.stream()
                .map(path -> "\n          " + JsonWriter.compact(path))
                .collect(Collectors.joining());
    }
}
