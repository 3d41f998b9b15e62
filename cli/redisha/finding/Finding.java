package redisha.finding;

import java.util.function.UnaryOperator;

/**
 * One thing redisha noticed in what it was given.
 *
 * @param rule stable id such as {@code values/unknown-key}
 * @param severity how bad it is
 * @param where the place the user can go to
 * @param object the Kubernetes object it is about, {@code Kind/namespace/name} or {@code Kind/name}; empty for values
 * @param subject what it is about: a values key ({@code redis.port}) or a path inside the object; may be empty
 * @param problem what is wrong, a clause without a final full stop
 * @param hint how to fix it, a whole sentence; may be empty
 * @param cause the place of the value that made the object so, null when it is not known
 * @param key the path of that value, empty when it is not known
 * @param missesObject it says that another object is missing, which something outside the input may bring
 */
public record Finding(
        String rule,
        Severity severity,
        Position where,
        String object,
        String subject,
        String problem,
        String hint,
        Position cause,
        String key,
        boolean missesObject)
        implements Comparable<Finding> {

    public Finding(
            String rule,
            Severity severity,
            Position where,
            String object,
            String subject,
            String problem,
            String hint,
            Position cause) {
        this(rule, severity, where, object, subject, problem, hint, cause, "", false);
    }

    /** A finding about values, which belong to no object. */
    public Finding(String rule, Severity severity, Position where, String subject, String problem, String hint) {
        this(rule, severity, where, "", subject, problem, hint, null);
    }

    public static Finding error(String rule, Position where, String subject, String problem, String hint) {
        return new Finding(rule, Severity.ERROR, where, subject, problem, hint);
    }

    public static Finding warning(String rule, Position where, String subject, String problem, String hint) {
        return new Finding(rule, Severity.WARNING, where, subject, problem, hint);
    }

    /** The same finding about an object. */
    public Finding about(String which) {
        return new Finding(rule, severity, where, which, subject, problem, hint, cause, key, missesObject);
    }

    /** The same finding with the place and the key of the value behind it. */
    public Finding causedBy(Position place, String itsKey) {
        return new Finding(rule, severity, where, object, subject, problem, hint, place, itsKey, missesObject);
    }

    /** The same finding at another place, with a change to its texts. Only a cause that is in no file stays. */
    public Finding movedTo(Position place, UnaryOperator<String> change) {
        return new Finding(
                rule,
                severity,
                place,
                change.apply(object),
                change.apply(subject),
                change.apply(problem),
                change.apply(hint),
                cause != null && cause.isBuiltIn() ? cause : null,
                change.apply(key),
                missesObject);
    }

    public Finding asNote() {
        return new Finding(rule, Severity.INFO, where, object, subject, problem, hint, cause, key, missesObject);
    }

    public Finding withHint(String other) {
        return new Finding(rule, severity, where, object, subject, problem, other, cause, key, missesObject);
    }

    /** For a report, which shows the rule by itself. */
    public Finding withoutRuleInHint() {
        return withHint(hint.replace("[" + rule + "]", "").strip());
    }

    /** The same finding as a warning, with the reason why it may be wrong. */
    public Finding inDoubt(String reason) {
        return new Finding(
                rule,
                Severity.WARNING,
                where,
                object,
                subject,
                problem + "; but " + reason,
                hint,
                cause,
                key,
                missesObject);
    }

    /** The same finding for several places that have this problem. */
    public Finding inPlaces(int count) {
        String all = count == 1 ? "" : ", in " + count + " places";
        return new Finding(rule, severity, where, object, subject, problem + all, hint, cause, key, missesObject);
    }

    /** The place, the problem and the fix: {@code values.yaml:12:3: redis.replcas: unknown key. Did you mean 'replicas'?} */
    public String text() {
        return where + ": " + label() + (subject.isEmpty() ? "" : shownSubject() + ": ") + sentences(problem, hint);
    }

    /**
     * For an object that only exists in memory, so with the place of the value behind it and without the fix: {@code
     * values.yaml:3:11: warning: replicas: two members. [ha/even-members]}. An error says
     * that it is one, because the command may go on in spite of it.
     */
    public String shortText() {
        String place = cause == null ? "" : cause + ": ";
        return place + (severity == Severity.ERROR ? "error: " : label()) + sentences(subjectAndProblem(), "") + " ["
                + rule + "]";
    }

    /** {@code Service/cache spec.selector: it is empty}, or the same after the user's key, for output that shows the place elsewhere. */
    public String subjectAndProblem() {
        String both = key.isEmpty() ? (shownObject() + " " + shownSubject()).strip() : shownKey();
        return both.isEmpty() ? problem : both + ": " + problem;
    }

    /** The same with the fix, as sentences. */
    public String textWithoutPlace() {
        return sentences(subjectAndProblem(), hint);
    }

    /** The subject for output. It is made of the user's keys, unless it is a question about capacity. */
    public String shownSubject() {
        if (object.startsWith("Secret/") && subject.matches("(?s)(data|stringData)\\..*")) {
            // A key that is no valid name may be a password that has lost its own key.
            return subject.matches("[\\w.\\\\-]*") ? subject : subject.replaceFirst("(?s)\\..*", ".*");
        }
        return rule.startsWith("capacity/") ? subject : Shown.name(subject);
    }

    /** The key for output. */
    public String shownKey() {
        return Shown.name(key);
    }

    /** The object for output. */
    public String shownObject() {
        return Shown.object(object);
    }

    private String label() {
        return switch (severity) {
            case ERROR -> "";
            case WARNING -> "warning: ";
            case INFO -> "note: ";
        };
    }

    static String sentences(String problem, String hint) {
        String end = problem.endsWith(".") || problem.endsWith("?") ? "" : ".";
        return hint.isEmpty() ? problem + end : problem + end + " " + hint;
    }

    /** By place, then by how bad it is, then by what it is about. */
    @Override
    public int compareTo(Finding other) {
        int order = where.compareTo(other.where);
        order = order != 0 ? order : severity.compareTo(other.severity);
        order = order != 0 ? order : object.compareTo(other.object);
        order = order != 0 ? order : subject.compareTo(other.subject);
        order = order != 0 ? order : rule.compareTo(other.rule);
        return order != 0 ? order : problem.compareTo(other.problem);
    }
}
