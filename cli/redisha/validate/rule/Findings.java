package redisha.validate.rule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinTask;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Shown;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;

/** Collects what one rule finds in an input. */
public record Findings(Input input, Rule rule, List<Finding> all, boolean missesObject) {
    private static final int MANY = 500;

    public Findings(Input input, Rule rule, List<Finding> all) {
        this(input, rule, all, false);
    }

    /** For findings which say that another object is missing. Something outside the input may bring it. */
    public Findings ofMissingObject() {
        return new Findings(input, rule, all, true);
    }

    /** What these rules find, sorted by place. */
    public static List<Finding> of(Input input, List<Rule> rules) {
        // With fewer objects all rules are done before a second thread has started.
        Stream<List<Finding>> found = input.manifests().all().size() < MANY
                ? rules.stream().map(rule -> ofRule(input, rule))
                : inParallel(input, rules);
        return found.flatMap(List::stream).distinct().sorted().toList();
    }

    /** A task for each rule, since the few large parts of a parallel stream would differ much in their time. */
    private static Stream<List<Finding>> inParallel(Input input, List<Rule> rules) {
        List<ForkJoinTask<List<Finding>>> tasks = rules.stream()
                .map(rule -> ForkJoinTask.adapt(() -> ofRule(input, rule)))
                .toList();
        return ForkJoinTask.invokeAll(tasks).stream().map(ForkJoinTask::join);
    }

    private static List<Finding> ofRule(Input input, Rule rule) {
        Findings findings = new Findings(input, rule, new ArrayList<>());
        rule.check().accept(input, findings);
        return findings.all();
    }

    /**
     * Reports that the promise is broken here, with the remedy of the rule.
     *
     * @param problem names the wrong value, a clause without a final full stop
     */
    public void add(Field field, String problem) {
        add(field, problem, rule.text().remedy());
    }

    /** The same with a remedy that knows the values at hand. */
    public void add(Field field, String problem, String remedy) {
        add(rule.text().severity(), field, problem, remedy);
    }

    /** For a rule that is more severe in one case than in another. */
    public void add(Severity severity, Field field, String problem) {
        add(severity, field, problem, rule.text().remedy());
    }

    public void add(Severity severity, Field field, String problem, String remedy) {
        all.add(new Finding(
                rule.id(),
                severity,
                field.where(),
                field.manifest().id(),
                field.path(),
                withoutText(problem, field),
                withoutText(remedy, field),
                null,
                "",
                missesObject));
    }

    /** Whatever a rule has written, it repeats of its field, and of the names in the object, only what is a name. */
    private static String withoutText(String message, Field field) {
        String text = field.textOrEmpty();
        // People take the name of a Secret, or of its key, for the place of the password.
        boolean mayBePassword = !text.isEmpty()
                && field.path().matches("(?is).*secret.*")
                && NameFormat.DNS_SUBDOMAIN.fault(text).isPresent();
        String start = mayBePassword ? message.replace(NameFormat.quoted(text), "'...'") : message;
        return Stream.concat(Stream.of(text), names(field.manifest().at("spec")))
                .filter(start::contains)
                .reduce(start, (shown, each) -> shown.replace(each, Shown.name(each)));
    }

    private static Stream<String> names(Field field) {
        return Stream.concat(field.at("name").text().stream(), field.children().flatMap(Findings::names));
    }

    /** Reports a text that is not in this format. */
    public void checkName(Field field, NameFormat format) {
        field.text().flatMap(format::fault).ifPresent(problem -> add(field, problem));
    }

    public void checkName(Field field, NameFormat format, String remedy) {
        field.text().flatMap(format::fault).ifPresent(problem -> add(field, problem, remedy));
    }

    /**
     * Reports each name that another item of the list has before it; absent and empty names do not count.
     *
     * @param key where an item has its name
     * @param problem from the name and the earlier item
     */
    public void checkUnique(List<? extends Field> items, String key, BiFunction<String, Field, String> problem) {
        Map<String, Field> seen = new HashMap<>();
        for (Field item : items) {
            Field name = item.at(key);
            Field earlier = name.isEmptyOrAbsent() ? null : seen.putIfAbsent(name.textOrEmpty(), item);
            if (earlier != null) {
                add(name, problem.apply(name.textOrEmpty(), earlier));
            }
        }
    }
}
