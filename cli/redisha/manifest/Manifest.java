package redisha.manifest;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import redisha.yaml.Tree;

/** One Kubernetes object. */
public final class Manifest {
    private final String source;
    private final Tree.Mapping tree;
    private final String apiVersion;
    private final String kind;
    private final String name;
    private final String namespace;

    /**
     * An object as it was read or made.
     *
     * @param source where it comes from: a template or a file
     * @param tree the whole object
     */
    public Manifest(String source, Tree.Mapping tree) {
        this.source = source;
        this.tree = tree;
        String api = text(tree, "apiVersion");
        // The name of the core group is empty, so Kubernetes reads both alike.
        this.apiVersion = api.equals("/v1") ? "v1" : api;
        this.kind = text(tree, "kind");
        Tree.Mapping metadata =
                tree.get("metadata") instanceof Tree.Mapping map ? map : Tree.Mapping.empty(tree.where());
        this.name = text(metadata, "name");
        this.namespace = text(metadata, "namespace");
    }

    /** Where it comes from: a template or a file. */
    public String source() {
        return source;
    }

    /** The whole object. */
    public Tree.Mapping tree() {
        return tree;
    }

    /** The same object without the items of its lists that are null, such as a dash with nothing after it. */
    public Manifest withoutEmptyItems() {
        return new Manifest(source, (Tree.Mapping) dropEmptyItems(tree));
    }

    private static Tree dropEmptyItems(Tree tree) {
        return switch (tree) {
            case Tree.Scalar scalar -> scalar;
            case Tree.Sequence list ->
                new Tree.Sequence(
                        list.items().stream()
                                .filter(item -> !(item instanceof Tree.Scalar scalar && scalar.value() == null))
                                .map(Manifest::dropEmptyItems)
                                .toList(),
                        list.where());
            case Tree.Mapping map -> {
                Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
                entries.replaceAll((key, entry) -> new Tree.Entry(key, entry.where(), dropEmptyItems(entry.value())));
                yield new Tree.Mapping(entries, map.where());
            }
        };
    }

    public String apiVersion() {
        return apiVersion;
    }

    /** The API group, which is empty for {@code v1}. */
    public String group() {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }

    /** Whether this is a custom resource, by its group: those of Kubernetes have no dot, or end in {@code .k8s.io}. */
    public boolean isCustom() {
        String group = group();
        return group.contains(".") && !group.endsWith(".k8s.io");
    }

    /** Whether SOPS has encrypted values of the object. It then adds a section, which it removes when it decrypts. */
    public boolean isEncrypted() {
        return !at("sops").entries().isEmpty();
    }

    public String kind() {
        return kind;
    }

    public String name() {
        return name;
    }

    /** Empty when the object names none. */
    public String namespace() {
        return namespace;
    }

    /** The namespace; the other one when the object names none. */
    public String namespaceOr(String other) {
        return namespace.isEmpty() ? other : namespace;
    }

    /** {@code Kind/namespace/name}, or {@code Kind/name} when no namespace is given. */
    public String id() {
        return namespace.isEmpty() ? kind + "/" + name : kind + "/" + namespace + "/" + name;
    }

    /** The whole object as a field. */
    public Field root() {
        return Field.of(this);
    }

    /** A field of the object, one argument for each key on the way to it. */
    public Field at(String... keys) {
        return root().at(keys);
    }

    /** The same text of the same source. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof Manifest manifest && source.equals(manifest.source) && tree.equals(manifest.tree);
    }

    @Override
    public int hashCode() {
        return Objects.hash(source, kind, namespace, name);
    }

    @Override
    public String toString() {
        return id();
    }

    private static String text(Tree.Mapping map, String key) {
        return map.get(key) instanceof Tree.Scalar scalar && scalar.value() instanceof String text ? text : "";
    }
}
