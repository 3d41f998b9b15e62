package redisha.chart;

import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
import redisha.render.ConfigFiles;
import redisha.render.FileTable;
import redisha.render.Mounts;
import redisha.render.Renderer;
import redisha.render.ShippedScript;
import redisha.render.Templates;
import redisha.values.Key;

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
            "update");

    private static final String PREPARE = "include \"" + Translator.PREFIX + "prepare\" .";

    private static final Pattern PREFIX =
            Pattern.compile("((?:include|define|print) \")" + Pattern.quote(Translator.PREFIX));

    /** A comment on lines of its own, before another one or before an action that trims the space around it anyway. */
    private static final Pattern COMMENT =
            Pattern.compile("(?m)^(?:\\{\\{| *\\{\\{- )/\\*((?:[^*]++|\\*(?!/))*+)\\*/}}\n(?=\\s*\\{\\{(?:- |/\\*))");

    /** What the helpers put into the context besides the values. */
    private static final Map<String, Type> VARIABLES = Map.ofEntries(
            Map.entry("release", Release.class),
            Map.entry("fileTable", FileTable.class),
            Map.entry("files", ConfigFiles.class),
            Map.entry("mounts", Mounts.class),
            Map.entry("liveLines", Map.class),
            Map.entry("source", String.class),
            Map.entry("liveList", String.class),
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
        List<String> mounted = FileTable.load().paths();
        mounted.stream().filter(path -> !FileTable.isScript(path)).forEach(path -> translator.define(path + ".ftl"));
        Stream.of("index", "files", "restarts").forEach(name -> translator.define("release/" + name + ".ftl"));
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
        files.put("files/config-maps.json", fileTable());
        mounted.stream()
                .filter(FileTable::isScript)
                .forEach(path -> files.put("files/" + path, ShippedScript.of(path)));
        return files;
    }

    /** With the settings that reach a running server; the chart puts the name of its master in the place of GROUP. */
    private static String fileTable() {
        Map<Object, Object> table = new LinkedHashMap<>(FileTable.PLAIN);
        table.put("liveList", LiveSetting.list());
        table.put("liveInRedis", LiveSetting.pattern("redis", "GROUP"));
        table.put("liveInSentinel", LiveSetting.pattern("sentinel", "GROUP"));
        return JsonTable.of("templates/" + FileTable.PATH + " and schemas/live-settings.txt", table);
    }

    private static String helper(String name) {
        String path = "chart/_" + name + ".tpl";
        Matcher comments = COMMENT.matcher(Templates.source(path));
        return Translator.heading(path, comments.lookingAt() ? comments.group(1) : "")
                + comments.replaceAll("")
                        .replace("@VERSION@", Release.CHART_VERSION)
                        .replace("@CHECKED_CHART@", Release.CHECKED_CHART)
                        .replace("@MADE_BY@", Project.VERSION);
    }
}
