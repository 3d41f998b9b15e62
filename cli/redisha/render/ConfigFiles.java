package redisha.render;

import freemarker.template.TemplateMethodModelEx;
import freemarker.template.TemplateModelException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.model.Release;
import redisha.redis.LiveSetting;

/**
 * The files that the pods of a release run, by the key that each has in its ConfigMap. {@code templates/release/files.ftl} chooses them.
 *
 * @param main the configuration, and the scripts for the pods of an adopted release
 * @param health what the probes and Sentinel's container run
 * @param scripts those that the release can use, by their purpose
 * @param test the one script of the test pod
 * @param restore the one script of each source of a restore
 */
public record ConfigFiles(
        Map<String, String> main,
        Map<String, String> health,
        Map<String, Map<String, String>> scripts,
        String test,
        Map<String, String> restore) {
    public static ConfigFiles of(Release release) {
        Map<String, Object> files = new LinkedHashMap<>();
        Templates.render(
                "release/files",
                release,
                Map.of("files", files, "fileTable", FileTable.PLAIN, "textOf", new TextOf(release)));
        return Records.of(ConfigFiles.class, files);
    }

    /** All files as the pods see them: of two with the same name, that of the later ConfigMap counts. */
    public Map<String, String> mounted() {
        Map<String, String> all = new LinkedHashMap<>(health);
        all.putAll(main);
        scripts.values().forEach(all::putAll);
        return all;
    }

    /** The function {@code textOf(paths, source)}: these files one after the other, for this source of a restore. */
    private record TextOf(Release release) implements TemplateMethodModelEx {
        @Override
        @SuppressWarnings("rawtypes")
        public Object exec(List arguments) throws TemplateModelException {
            Map<String, Object> more = Map.of("source", Functions.plain(arguments, 1), "liveList", LiveSetting.list());
            StringBuilder text = new StringBuilder();
            for (Object each : (List<?>) Functions.plain(arguments, 0)) {
                String path = (String) each;
                text.append(FileTable.isScript(path) ? ShippedScript.of(path) : Templates.render(path, release, more));
            }
            return text.toString();
        }
    }
}
