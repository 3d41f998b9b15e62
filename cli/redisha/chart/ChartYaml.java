package redisha.chart;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import redisha.manifest.Manifest;
import redisha.model.Project;
import redisha.model.Release;
import redisha.model.Target;
import redisha.render.Derivation;
import redisha.render.Renderer;
import redisha.yaml.Tree;
import redisha.yaml.YamlWriter;

/** {@code Chart.yaml}, with the annotations that Artifact Hub shows. */
final class ChartYaml {
    /** In the chart itself, so that nothing has to be fetched to show it. */
    private static final String ICON =
            """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><g fill="#b3261e"><path d="M12 2l9 4-9 4-9-4z"/>\
            <path d="M3 9l9 4 9-4v3l-9 4-9-4z"/><path d="M3 15l9 4 9-4v3l-9 4-9-4z"/></g></svg>""";

    private ChartYaml() {}

    static String of(ChartRequest request, Release release) {
        Map<String, Object> chart = new LinkedHashMap<>();
        chart.put("apiVersion", "v2");
        chart.put("name", request.name());
        chart.put("version", request.version());
        chart.put("appVersion", appVersion(request));
        // No kubeVersion: without a cluster, a Helm that was built from source assumes Kubernetes 1.20.
        chart.put("type", "application");
        chart.put("description", description(release));
        chart.put(
                "keywords",
                List.of("redis", "sentinel", "high-availability", "failover", "haproxy", "cache", "valkey", "redisha"));
        Project.address().ifPresent(address -> chart.put("home", address));
        chart.put("sources", sources(release));
        chart.put(
                "icon",
                "data:image/svg+xml;base64,"
                        + Base64.getEncoder().encodeToString(ICON.getBytes(StandardCharsets.UTF_8)));
        chart.put("annotations", annotations(request, Images.of(request)));
        return YamlWriter.write(chart);
    }

    /** A digest behind the tag says nothing to people. */
    private static String appVersion(ChartRequest request) {
        return request.appVersion().isEmpty()
                ? request.values().text("image.tag").replaceFirst("@.*", "")
                : request.appVersion();
    }

    static String description(Release release) {
        return "Highly available Redis: "
                + (release.replicas() == 1 ? "1 member" : release.replicas() + " members")
                + " with Sentinel"
                + (release.hasHaproxy() ? " behind HAProxy, which always routes to the master" : "")
                + (release.hasTls() ? ", with TLS" : "")
                + (release.hasPasswords() ? ", with passwords" : "")
                + ". Made by redisha, with the values of DandyDeveloper's redis-ha chart.";
    }

    private static List<String> sources(Release release) {
        List<String> sources = new ArrayList<>(Project.address().stream().toList());
        sources.add("https://github.com/redis/redis");
        if (release.hasHaproxy()) {
            sources.add("https://github.com/haproxy/haproxy");
        }
        if (release.hasExporter()) {
            sources.add("https://github.com/oliver006/redis_exporter");
        }
        return sources;
    }

    private static Map<String, Object> annotations(ChartRequest request, Map<String, String> images) {
        List<Object> listed = new ArrayList<>();
        images.forEach((name, image) -> {
            Map<String, Object> entry = new LinkedHashMap<>();
            entry.put("name", name);
            entry.put("image", image);
            listed.add(entry);
        });
        Map<String, Object> annotations = new LinkedHashMap<>();
        // A parent chart can change the name; templates compare the two to see that.
        annotations.put("generatedAs", request.name());
        annotations.put("artifacthub.io/category", "database");
        annotations.put("artifacthub.io/license", "Apache-2.0");
        annotations.put("artifacthub.io/images", YamlWriter.write(listed));
        Project.address().ifPresent(address -> annotations.put("artifacthub.io/links", links(address)));
        if (request.version().replaceFirst("\\+.*", "").contains("-")) {
            annotations.put("artifacthub.io/prerelease", "true");
        }
        return annotations;
    }

    /** Artifact Hub shows the link with the name "support" as the place to report a problem. */
    static String links(String address) {
        return """
                - {name: documentation, url: "%1$s#documentation"}
                - {name: support, url: "%1$s/issues"}
                """
                .formatted(address);
    }

    /** The container images of a chart, for those who scan or copy them. */
    static final class Images {
        private static final List<String> CONTAINERS = List.of("containers", "initContainers");

        private Images() {}

        /** Each image once, by the name of the first container that runs it. */
        static Map<String, String> of(ChartRequest request) {
            Target anywhere = new Target("redis-ha", "default", request.kubeVersion(), Set.of());
            Release release = Derivation.release(anywhere, request.values(), new ArrayList<>());
            Map<String, String> images = new LinkedHashMap<>();
            List<Manifest> manifests = new Renderer().render(release, false);
            for (String containers : CONTAINERS) {
                manifests.forEach(manifest -> collect(manifest.tree(), containers, images));
            }
            return images;
        }

        private static void collect(Tree tree, String containers, Map<String, String> images) {
            if (tree instanceof Tree.Mapping map) {
                map.entries().forEach((key, entry) -> {
                    if (key.equals(containers) && entry.value() instanceof Tree.Sequence list) {
                        list.items().stream()
                                .filter(Tree.Mapping.class::isInstance)
                                .forEach(container -> add((Tree.Mapping) container, images));
                    } else {
                        collect(entry.value(), containers, images);
                    }
                });
            }
        }

        private static void add(Tree.Mapping container, Map<String, String> images) {
            String image = container.get("image") == null
                    ? ""
                    : String.valueOf(container.get("image").plain());
            if (!image.isEmpty() && !images.containsValue(image)) {
                images.putIfAbsent(String.valueOf(container.get("name").plain()), image);
            }
        }
    }
}
