package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;

/**
 * The folder in which the pods of a release find their scripts, and the user's files that have the same names. It has no
 * list of names: the manifests show which scripts are redisha's, so this also holds for those of other versions.
 */
final class ScriptFolder {
    private static final Pattern SCRIPT_NAME = Pattern.compile("[\\w-]+\\.(sh|awk|lua)");

    /** The script for the members of an adopted release. */
    private static final String ADOPTED = "adopted_member.sh";

    /** What only the scripts for an adopted release do: a member calls that script, and a proxy switches its Lua off. */
    private static final Pattern STUB = Pattern.compile("/" + Pattern.quote(ADOPTED) + "|feature\\(NONE\\)");

    /** The first comment of each script says where its source is. */
    private static final String HEADING = " in redisha's templates/";

    /** Both the ConfigMap of the configuration and that of the probes have it. */
    private static final String SETTINGS = "settings.sh";

    /**
     * One source of a file.
     *
     * @param field where the user can change the name
     * @param object the name of its ConfigMap or Secret
     */
    private record Copy(Field field, String object, String text) {}

    /** The copies of each name, in the order of the sources. The pods see the last one. */
    private final Map<String, List<Copy>> files = new LinkedHashMap<>();

    private final Workload workload;
    private final Field volume;
    private final Manifest configuration;
    private final String fullName;
    private final Findings findings;

    ScriptFolder(Workload workload, Field volume, Manifest configuration, Findings findings) {
        this.workload = workload;
        this.volume = volume;
        this.configuration = configuration;
        // Kustomize may have added a suffix.
        this.fullName = configuration.name().replaceFirst("(.*)-configmap.*", "$1");
        this.findings = findings;
        for (Field source : volume.at("projected", "sources").items()) {
            read("ConfigMap", source.at("configMap"));
            read("Secret", source.at("secret"));
        }
    }

    /** Whether this is a ConfigMap of redisha whose scripts those of other ConfigMaps are to hide. */
    static boolean hasStubs(Manifest map) {
        return map.at("data").entries().containsKey(ADOPTED);
    }

    private void read(String kind, Field source) {
        String object = source.at("name").textOrEmpty();
        Optional<Manifest> found =
                findings.input().manifests().find(kind, workload.manifest().namespace(), object);
        List<Field> items = source.at("items").items();
        if (items.isEmpty()) {
            found.stream()
                    .flatMap(
                            map -> Stream.of("data", "binaryData", "stringData").map(map::at))
                    .forEach(part -> part.entries()
                            .forEach((name, file) -> add(name, new Copy(file, object, file.textOrEmpty()))));
        }
        for (Field item : items) {
            String text = found.map(
                            map -> map.at("data", item.at("key").textOrEmpty()).textOrEmpty())
                    .orElse("");
            add(item.at("path").textOrEmpty(), new Copy(item.at("path"), object, text));
        }
    }

    private void add(String name, Copy copy) {
        if (SCRIPT_NAME.matcher(name).matches()) {
            files.computeIfAbsent(name, any -> new ArrayList<>()).add(copy);
        }
    }

    void reportCollisions() {
        files.keySet().stream().filter(this::mayCollide).forEach(name -> original(name)
                .ifPresent(original -> {
                    reportOtherCopies(name, original);
                    reportOverwritten(name, original);
                }));
        workload.spec().allContainers().forEach(this::reportMounts);
    }

    /** A single file can only have overwritten a script, and then it lacks the heading. */
    private boolean mayCollide(String name) {
        List<Copy> copies = files.get(name);
        return copies.size() > 1 || isInScripts(copies.get(0)) && !hasHeading(copies.get(0));
    }

    /**
     * The copy that is redisha's script; empty if the name is the user's alone. The files with the settings of the scripts
     * have no heading.
     */
    private Optional<Copy> original(String name) {
        return first(name, copy -> (isInScripts(copy) || isOfRelease(copy)) && hasHeading(copy) && !isStub(copy))
                .or(() -> first(name, copy -> isInConfiguration(copy) && !isStub(copy) && isNamedByScript(name)))
                .or(() -> first(name, this::isInScripts))
                .or(() -> first(name, this::isStub));
    }

    private Optional<Copy> first(String name, Predicate<Copy> wanted) {
        return files.getOrDefault(name, List.of()).stream().filter(wanted).findFirst();
    }

    private void reportOtherCopies(String name, Copy original) {
        List<Copy> copies = files.get(name);
        for (Copy copy : copies) {
            if (copy.equals(original) || isStub(copy) || name.equals(SETTINGS) && isOfRelease(copy)) {
                continue;
            }
            report(
                    copy.field(),
                    copies.indexOf(copy) > copies.indexOf(original)
                            ? hides(name, original)
                            : "the pods do not see this " + name + ", because the script in " + original.object()
                                    + " hides it",
                    original);
        }
    }

    /**
     * A patch that added a file to a ConfigMap of scripts overwrites a new script of that name. The entry points always
     * had their names, so a patch of those is intended.
     */
    private void reportOverwritten(String name, Copy original) {
        boolean isEntryPoint = configuration.at("data", name).exists() || name.equals("redis_start.sh");
        if (isInScripts(original) && !hasHeading(original) && !isEntryPoint && isNamedByScript(name)) {
            findings.add(
                    original.field(),
                    "this " + name + " has replaced a script that the other scripts of the release need",
                    "Rename your file. If it is meant to change the script, start from the text that redisha renders,"
                            + " and keep its first comment.");
        }
    }

    private void reportMounts(Container container) {
        List<Field> mounts = container.at("volumeMounts").items();
        List<String> folders = mounts.stream()
                .filter(mount -> isOfVolume(mount) && mount.at("subPath").isEmptyOrAbsent())
                .map(mount -> mount.at("mountPath").textOrEmpty().replaceFirst("/?$", "/"))
                .toList();
        for (Field mount : mounts) {
            String path = mount.at("mountPath").textOrEmpty();
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (!isOfVolume(mount) && folders.contains(path.substring(0, path.length() - name.length()))) {
                original(name).ifPresent(original -> report(mount.at("mountPath"), hides(name, original), original));
            }
        }
    }

    private static String hides(String name, Copy original) {
        return "this " + name + " hides the script in " + original.object() + ", so the pods run it instead";
    }

    private void report(Field file, String problem, Copy original) {
        findings.add(
                file,
                problem,
                "Rename your file. Only if it is a changed version of that script, patch the ConfigMap "
                        + original.object() + " with it instead.");
    }

    private boolean isOfVolume(Field mount) {
        return mount.at("name").textOrEmpty().equals(volume.at("name").textOrEmpty());
    }

    private boolean isNamedByScript(String name) {
        Pattern word = Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "\\b");
        return files.values().stream()
                .flatMap(List::stream)
                .anyMatch(copy -> copy.text().contains(name)
                        && hasHeading(copy)
                        && word.matcher(copy.text()).find());
    }

    private static boolean hasHeading(Copy copy) {
        return copy.text().contains(HEADING);
    }

    private boolean isStub(Copy copy) {
        return isInConfiguration(copy) && STUB.matcher(copy.text()).find();
    }

    private boolean isInConfiguration(Copy copy) {
        return copy.object().equals(configuration.name());
    }

    private boolean isOfRelease(Copy copy) {
        return isInConfiguration(copy) || copy.object().startsWith(fullName + "-health-configmap");
    }

    private boolean isInScripts(Copy copy) {
        return copy.object().startsWith(fullName + "-scripts-");
    }
}
