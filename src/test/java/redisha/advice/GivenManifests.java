package redisha.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.advice.Remedy.Edit;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.support.TreeEdit;
import redisha.validate.rule.AllRules;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Objects for {@code validate}, from the cases of a rule. */
record GivenManifests(List<Manifest> objects, Optional<Manifests> installed, int minor) implements Situation {

    /** For a finding in a file or a command: what stands before the word that it is about. */
    private static final Map<String, String> BEFORE_WORD = Map.of(
            "ha/haproxy-votes-not-majority", "nbsrv\\(\\S+\\) ",
            "ha/maxmemory-above-limit", "maxmemory ",
            "ha/min-replicas-above-members", "min-(?:replicas|slaves)-to-write ",
            "ha/min-replicas-max-lag", "min-replicas-max-lag ",
            "ha/quorum-not-majority", "(?:QUORUM=\"?|sentinel monitor \\S+ \\S+ \\S+ )",
            "ha/sentinel-down-after", "down-after-milliseconds \\S+ ",
            "ha/sentinel-failover-timeout", "failover-timeout \\S+ ",
            "ha/sentinel-parallel-syncs", "parallel-syncs \\S+ ");

    @Override
    public List<Complaint> check() {
        return AllRules.findings(objects, installed, minor, AllRules.RULES).stream()
                .map(finding -> new Complaint(
                        finding.rule(),
                        finding.object() + " " + finding.subject(),
                        finding.severity() != Severity.INFO,
                        finding.problem() + ". " + finding.hint(),
                        () -> Remedy.in(finding.hint()).stream()
                                .flatMap(remedy -> followed(finding, remedy).stream())
                                .toList()))
                .toList();
    }

    private Optional<Followed> followed(Finding finding, Remedy remedy) {
        Manifest object = objects.stream()
                .filter(each -> each.id().equals(finding.object()))
                .findFirst()
                .orElseThrow();
        Optional<Manifest> edited = Optional.of(object);
        for (Edit edit : remedy.edits()) {
            edited = edited.flatMap(each -> edited(each, finding, edit))
                    .map(tree -> new Manifest(object.source(), (Tree.Mapping) tree));
        }
        return edited.map(changed -> {
            List<Manifest> all = new ArrayList<>(objects);
            all.set(objects.indexOf(object), changed);
            return new Followed(remedy.words(), new GivenManifests(all, installed, minor));
        });
    }

    /** Empty where only a person can find the place. */
    private static Optional<Tree> edited(Manifest object, Finding finding, Edit edit) {
        String path = edit.place(finding.subject());
        Field field = object.root().closest(path);
        boolean exists = field.path().equals(path) && field.exists();
        Tree value = YamlReader.read("remedy", edit.value()).get(0);
        if (exists && field.textOrEmpty().strip().contains("\n")) {
            return inText(field.textOrEmpty(), finding, edit)
                    .map(text -> TreeEdit.set(object.tree(), place(path), Tree.of(text, field.where())));
        }
        boolean isMap = exists && field.tree() instanceof Tree.Mapping;
        String named =
                (path.equals("spec") || path.endsWith("]") ? path : path.replaceFirst("(?<!\\\\)\\.[\\w-]+$", "")) + "."
                        + edit.key();
        return switch (edit.kind()) {
            case VALUE ->
                isMap || field.tree() instanceof Tree.Sequence && exists || BEFORE_WORD.containsKey(finding.rule())
                        ? Optional.empty()
                        : Optional.of(replaced(object, field, finding, value));
            case KEY ->
                Optional.of(named)
                        .filter(each -> isMap || !path.endsWith("]"))
                        .map(each -> TreeEdit.set(object.tree(), place(each), value));
            case REMOVE -> Optional.of(without(object, edit.key().isEmpty() ? path : upTo(named, edit.key())));
            case DIRECTIVE -> Optional.empty();
        };
    }

    /** A key that is to be removed may be one above the finding. */
    private static String upTo(String path, String key) {
        return path.substring(0, path.indexOf("." + key) + 1) + key;
    }

    private static Tree without(Manifest object, String path) {
        Field field = object.root().closest(path);
        return field.path().equals(path)
                ? TreeEdit.set(object.tree(), place(path), Tree.of(null, field.where()))
                : object.tree();
    }

    /** The message quotes what is wrong, which may be the key, or a part of the value. */
    private static Tree replaced(Manifest object, Field field, Finding finding, Tree value) {
        String path = finding.subject();
        String key = path.substring(path.lastIndexOf('.') + 1);
        if (finding.problem().startsWith("'" + key + "'") && !key.equals(field.textOrEmpty())) {
            return TreeEdit.set(
                    without(object, path), place(path.replace(key, value.plain().toString())), field.tree());
        }
        String text = field.textOrEmpty();
        String folder = finding.rule().equals("api/missing-file") ? text.substring(0, text.lastIndexOf('/') + 1) : "";
        boolean isArgument = path.matches(".*\\.(command|args)\\[\\d+]");
        return TreeEdit.set(
                object.tree(), place(path), isArgument ? Tree.of(folder + value.plain(), field.where()) : value);
    }

    private static Optional<String> inText(String text, Finding finding, Edit edit) {
        String value = edit.value().replace("'", "");
        if (edit.kind() == Remedy.Kind.DIRECTIVE && finding.subject().endsWith("redis\\.conf")) {
            return Optional.of(text.replaceAll("(?m)^" + edit.key() + " .*\n", "") + edit.key() + " " + value + "\n");
        }
        if (edit.kind() == Remedy.Kind.DIRECTIVE && edit.key().equals("maxconn")) {
            return Optional.of("global\n  maxconn " + value + "\n" + text);
        }
        Stream<Matcher> word = Stream.ofNullable(BEFORE_WORD.get(finding.rule()))
                .map(before ->
                        Pattern.compile("(" + before + ")(?:g[et] )?\\w+").matcher(text));
        return word.filter(found -> edit.kind() == Remedy.Kind.VALUE && found.find())
                .map(found -> found.replaceAll("$1" + value))
                .findFirst();
    }

    /** A path of a finding as {@link TreeEdit} writes it. */
    private static String place(String path) {
        return Pattern.compile("(?:[^.\\[\\\\]*\\\\.)+[^.\\[]*")
                .matcher(path)
                .replaceAll(key -> "'" + key.group().replace("\\", "") + "'");
    }
}
