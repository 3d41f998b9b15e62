package redisha.validate.rule.ha;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.redis.HaproxyTime;
import redisha.validate.rule.ha.HaproxyConfig.HaproxyLine;

/**
 * A section of a haproxy.cfg.
 *
 * @param kind {@code backend}, {@code frontend} and so on
 * @param name empty when the section has none
 * @param field the line that opens it
 * @param lines may still grow while the file is read
 * @param defaults the {@code defaults} that apply to it, null when there are none
 */
record HaproxySection(String kind, String name, Field field, List<HaproxyLine> lines, HaproxySection defaults) {
    private static final String QUESTION = "get-master-addr-by-name";

    /** Words of lines that may turn somebody away. */
    private static final Pattern GUARD = Pattern.compile("auth|deny|reject|verify|src|(http_auth|ssl_c).*|.*hdr.*");

    boolean hasServers() {
        return kind.equals("backend") || kind.equals("listen");
    }

    /** The lines that begin with these words. */
    Stream<HaproxyLine> lines(String... start) {
        return lines.stream().filter(line -> line.startsWith(start));
    }

    boolean hasLine(String... start) {
        return lines(start).findAny().isPresent();
    }

    Stream<HaproxyServer> servers() {
        return hasServers() ? lines.stream().flatMap(line -> HaproxyServer.of(this, line)) : Stream.empty();
    }

    /** The last value that {@code default-server} gives an option; own lines come before those of the defaults. */
    Optional<String> serverDefault(String option) {
        return lines("default-server")
                .flatMap(line -> HaproxyServer.value(line.words(), option).stream())
                .reduce((earlier, later) -> later)
                .or(() -> defaults == null ? Optional.empty() : defaults.serverDefault(option));
    }

    /** Whether {@code default-server} has an option without a value. */
    boolean hasServerDefault(String option) {
        return lines("default-server").anyMatch(line -> line.words().contains(option))
                || defaults != null && defaults.hasServerDefault(option);
    }

    /** The line {@code timeout NAME}, its own or that of the defaults. */
    Optional<HaproxyLine> timeout(String which) {
        return lines("timeout", which)
                .reduce((earlier, later) -> later)
                .or(() -> defaults == null ? Optional.empty() : defaults.timeout(which));
    }

    /** The lines {@code tcp-check VERB ...}, with which checks send and expect. */
    Stream<HaproxyLine> checks(String... verbs) {
        return checkLines().filter(line -> List.of(verbs).contains(line.word(1)));
    }

    /** A section without such lines has those of its defaults. */
    private Stream<HaproxyLine> checkLines() {
        return defaults == null || hasLine("tcp-check") ? lines("tcp-check") : defaults.checkLines();
    }

    /** The question to Sentinel for the address of the master. */
    Optional<HaproxyLine> question() {
        return checks("send", "send-lf")
                .filter(line -> line.text().toLowerCase(Locale.ROOT).contains(QUESTION))
                .findFirst();
    }

    boolean asksSentinel() {
        return hasServers() && question().isPresent();
    }

    /** The group in the question to Sentinel, empty without one. */
    String group() {
        String text = question().map(HaproxyLine::text).orElse(QUESTION);
        int end = text.toLowerCase(Locale.ROOT).indexOf(QUESTION) + QUESTION.length();
        return text.substring(end).strip().split("\\s+")[0];
    }

    /** The expectations after the question: they compare the address. */
    Stream<HaproxyLine> expectedAfterQuestion() {
        HaproxyLine question = question().orElse(null);
        return checkLines()
                .dropWhile(line -> question != null && line != question)
                .filter(line -> line != question && line.startsWith("tcp-check", "expect"));
    }

    boolean expects(String text) {
        return hasServers() && checks("expect").anyMatch(line -> line.text().contains(text));
    }

    /** Whether everybody who reaches its port sees the statistics or the metrics of HAProxy. */
    boolean showsStatistics() {
        List<HaproxySection> all =
                Stream.iterate(this, Objects::nonNull, HaproxySection::defaults).toList();
        return (hasLine("stats") || hasLine("http-request", "use-service", "prometheus-exporter"))
                && all.stream().anyMatch(section -> section.hasLine("mode", "http"))
                && all.stream().flatMap(HaproxySection::words).noneMatch(GUARD.asMatchPredicate());
    }

    private Stream<String> words() {
        return lines.stream().flatMap(line -> line.words().stream());
    }

    /** Whether a condition asks which servers of a backend are up. */
    boolean asksServers() {
        return words().anyMatch(word -> word.startsWith("nbsrv(") || word.startsWith("srv_is_up("));
    }

    /** Whether a condition asks for the servers of another backend. */
    boolean asksFor(HaproxySection backend) {
        return words().anyMatch(
                        word -> word.contains("(" + backend.name + ")") || word.contains("(" + backend.name + "/"));
    }

    /** Whether a check logs in; a binary one sends {@code AUTH} in hexadecimal digits. */
    boolean logsIn() {
        return checks("send", "send-lf", "send-binary", "send-binary-lf")
                .anyMatch(line -> line.text().contains("AUTH") || line.text().contains("41555448"));
    }

    /** A time of HAProxy in milliseconds: {@code 2s}, {@code 500ms}, {@code 1000}. */
    static OptionalLong milliseconds(String text) {
        OptionalLong micros = HaproxyTime.micros(text);
        return micros.isPresent() ? OptionalLong.of(micros.getAsLong() / 1000) : micros;
    }
}
