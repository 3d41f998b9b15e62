package redisha.validate.repository;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.LoadedManifests;
import redisha.manifest.Manifest;
import redisha.yaml.Placeholder;
import redisha.yaml.YamlDocument;

/** Decides whether a file that was found in a folder is meant as a manifest. A broken manifest still is one. */
final class FoundFile {
    /** The keys at the top of an object in YAML. */
    private static final Pattern OBJECT_KEY = Pattern.compile("(?m)^[\"']?(apiVersion|kind|metadata)[\"']?\\s*:");

    /** A line that a template engine reads: of Go, Jinja, Terraform, ERB or ytt. */
    private static final Pattern TEMPLATE_LINE = Pattern.compile("(?m)^\\s*(\\{\\{|\\{%|%\\{|<%|#@)");

    /** A template of ytt is valid YAML: its code is in comments, which load a library or stand for a value. */
    private static final Pattern YTT_CODE = Pattern.compile("(?m)^#@ *load\\(|[:-] +#@ ");

    /** A whole value in quotes, which YAML reads whatever placeholders it has. */
    private static final Pattern QUOTED = Pattern.compile("(?<=[\\s\\[{,])(\"[^\"]*\"|'[^']*')(?=\\s*([,\\]}]|$))");

    /** The files in which kuttl has the fields that a test expects, or must not find. */
    private static final Pattern KUTTL_FILE = Pattern.compile("\\d+-(assert|errors)(-.*)?\\.ya?ml");

    private static final String GIT_CRYPT_HEADER = "\0GITCRYPT\0";

    /** Objects of these versions are meant for a cluster even if they have nothing but their kind. */
    private static final Pattern COMMON_API = Pattern.compile(
            "v1|(apps|batch|policy|autoscaling|(rbac\\.authorization|networking|storage)\\.k8s\\.io)/.*");

    private final Path path;
    private final LoadedManifests content;

    FoundFile(Path path, LoadedManifests content) {
        this.path = path;
        this.content = content;
    }

    /**
     * Why the file is left out; empty if it is judged.
     *
     * @param isResource a kustomization lists it, so it must be a manifest
     */
    Optional<Unchecked> reasonToLeaveOut(boolean isResource) {
        List<Manifest> objects = content.manifests();
        if (!objects.isEmpty() && objects.stream().allMatch(FoundFile::isForKustomize)) {
            return Optional.of(Unchecked.NO_MANIFEST);
        }
        if (isResource) {
            return Optional.empty();
        }
        String text = text();
        if (isInChart() && text.contains("{{")
                || text.contains("#@") && YTT_CODE.matcher(text).find()) {
            return Optional.of(Unchecked.TEMPLATE);
        }
        if (KUTTL_FILE.matcher(path.getFileName().toString()).matches()
                || !objects.isEmpty() && objects.stream().allMatch(FoundFile::configuresTool)) {
            return Optional.of(Unchecked.NO_MANIFEST);
        }
        return content.findings().isEmpty() || content.findings().get(0).where().line() == 0
                ? Optional.empty()
                : reasonForFaults(text);
    }

    private Optional<Unchecked> reasonForFaults(String text) {
        boolean isKustomization =
                Kustomization.FILE_NAMES.contains(path.getFileName().toString());
        if (content.manifests().isEmpty() && !isKustomization && !hasKeysOfObject(text)) {
            return Optional.of(Unchecked.NO_MANIFEST);
        }
        return TEMPLATE_LINE.matcher(text).find()
                        || content.findings().stream().anyMatch(finding -> isOfTemplate(finding, text))
                ? Optional.of(Unchecked.TEMPLATE)
                : Optional.empty();
    }

    /** Whether git-crypt has encrypted the whole file. */
    boolean isLocked() {
        if (content.findings().isEmpty()) {
            return false;
        }
        try (InputStream file = Files.newInputStream(path)) {
            return new String(file.readNBytes(GIT_CRYPT_HEADER.length()), StandardCharsets.ISO_8859_1)
                    .equals(GIT_CRYPT_HEADER);
        } catch (IOException unreadable) {
            return false;
        }
    }

    boolean isInChart() {
        return Stream.iterate(path.getParent(), folder -> folder != null, Path::getParent)
                .anyMatch(folder -> folder.endsWith("templates") && Files.exists(folder.resolveSibling("Chart.yaml")));
    }

    private static boolean isForKustomize(Manifest object) {
        Field annotations = object.at("metadata", "annotations");
        return object.apiVersion().equals("builtin")
                || annotations.at("config.kubernetes.io/function").exists()
                || annotations.at("config.kubernetes.io/local-config").written().equals("true");
    }

    /** The settings of kind, Talos and kubeadm have apiVersion and kind too, but no metadata. Those of kubectl and Skaffold are a Config. */
    private static boolean configuresTool(Manifest object) {
        return object.kind().equals("Config") && !object.isCustom()
                || !object.at("metadata").exists()
                        && !COMMON_API.matcher(object.apiVersion()).matches();
    }

    private boolean hasKeysOfObject(String text) {
        if (text.stripLeading().startsWith("{")) {
            return content.findings().get(0).rule().equals("input/unreadable")
                    && text.contains("apiVersion")
                    && text.contains("kind");
        }
        return OBJECT_KEY
                        .matcher(text)
                        .results()
                        .map(key -> key.group(1))
                        .distinct()
                        .count()
                > 1;
    }

    private static boolean isOfTemplate(Finding fault, String text) {
        return fault.rule().equals("input/template")
                || text.lines()
                        .skip(Math.max(0, fault.where().line() - 1))
                        .limit(1)
                        .map(line -> QUOTED.matcher(line).replaceAll(""))
                        .anyMatch(Placeholder::isIn);
    }

    /** Read again, since a large input would not fit into memory twice. */
    private String text() {
        try {
            return YamlDocument.split(path.toString(), Files.readAllBytes(path)).stream()
                    .map(document -> document.text().replace("\uFEFF", ""))
                    .collect(Collectors.joining("\n"));
        } catch (IOException | UserError unreadable) {
            return "";
        }
    }
}
