package redisha.render;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.finding.UserError;
import redisha.manifest.InstallOrder;
import redisha.manifest.Manifest;
import redisha.model.Release;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Turns a release into manifests, in install order but with the scripts first. Pure: the same release gives the same manifests, byte for byte. */
public final class Renderer {
    /** Each gives the objects that a release needs of it, or none; what is further up comes first among its kind. */
    public static final List<String> OBJECTS = List.of(
            "network-policy",
            "haproxy-network-policy",
            "pod-disruption-budget",
            "haproxy-pod-disruption-budget",
            "service-account",
            "haproxy-service-account",
            "auth-secret",
            "sentinel-auth-secret",
            "restore-secret",
            "certificate",
            "configmap",
            "exporter-script-configmap",
            "role",
            "haproxy-role",
            "role-binding",
            "haproxy-role-binding",
            "service",
            "announce-service",
            "haproxy-service",
            "haproxy-deployment",
            "statefulset",
            "backup",
            "service-monitor",
            "haproxy-service-monitor",
            "prometheus-rule",
            "extra-objects");

    /**
     * They are long and the same for every release, so they stand apart from what somebody may want to review. They come before it,
     * since kubectl applies objects in turn, and a new pod keeps the scripts that it finds at its start.
     */
    public static final List<String> SCRIPTS = List.of("health-configmap", "scripts");

    private static final Pattern INCLUDE = Pattern.compile("<#include \"(\\w+)");

    /** Starts FreeMarker and parses the templates that most releases need, so that another thread can do it in advance. */
    public static void loadTemplates() {
        Templates.load("checks/index");
        Matcher subjects = INCLUDE.matcher(Templates.source("release/index.ftl"));
        while (subjects.find()) {
            Templates.load("release/" + subjects.group(1));
        }
        for (String name : List.of("checks/lib", "checks/release", "release/files", "release/restarts")) {
            Templates.load(name);
        }
        for (String name : List.of("redis.conf", "sentinel.conf", "settings.sh", "haproxy.cfg")) {
            Templates.load("conf/" + name);
        }
        List<String> objects = new ArrayList<>(List.of("lib"));
        objects.addAll(OBJECTS);
        objects.addAll(SCRIPTS);
        objects.removeAll(List.of("backup", "certificate"));
        for (String object : objects) {
            Templates.load("objects/" + object + ".yaml");
        }
    }

    /**
     * Everything that is applied.
     *
     * @param withTests whether the pod of {@code helm test} is among it
     */
    public List<Manifest> render(Release release, boolean withTests) {
        Map<String, Object> model = model(release);
        List<Manifest> manifests = new ArrayList<>();
        for (String template : OBJECTS) {
            // Parsing a large template in vain would slow every start.
            if ((release.hasBackups() || !template.equals("backup"))
                    && (release.hasTls() || !template.equals("certificate"))) {
                manifests.addAll(objects(template, release, model));
            }
        }
        if (withTests) {
            manifests.addAll(objects("test-service", release, model));
        }
        manifests.sort(InstallOrder.comparator());
        List<Manifest> scripts = new ArrayList<>();
        for (String template : SCRIPTS) {
            scripts.addAll(objects(template, release, model));
        }
        int namespaces = 0;
        while (manifests.get(namespaces).kind().equals("Namespace")) {
            namespaces++;
        }
        manifests.addAll(namespaces, scripts);
        return List.copyOf(manifests);
    }

    /** Where to connect, and how to look at what was installed: prose for people. */
    public String notes(Release release) {
        return Templates.render("notes.txt", release, Map.of());
    }

    private Map<String, Object> model(Release release) {
        ConfigFiles files = ConfigFiles.of(release);
        return Map.of("files", files, "mounts", Mounts.of(release, files));
    }

    private static List<Manifest> objects(String template, Release release, Map<String, Object> model) {
        String name = "objects/" + template + ".yaml";
        String text = Templates.render(name, release, model);
        if (text.isBlank()) {
            return List.of();
        }
        try {
            return YamlReader.read("templates/" + name, text).stream()
                    .map(tree -> new Manifest("redisha/" + template + ".yaml", (Tree.Mapping) tree))
                    .toList();
        } catch (UserError error) {
            // A template of ours that gives no YAML is our bug, whatever the values were.
            throw new IllegalStateException(error.getMessage(), error);
        }
    }
}
