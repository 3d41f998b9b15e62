package redisha.validate.rule.ha;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.validate.rule.ha.HaproxyConfig.HaproxyLine;

/**
 * A server of a haproxy.cfg.
 *
 * @param line {@code server NAME ADDRESS[:PORT] OPTION...}, or {@code server-template PREFIX COUNT ADDRESS[:PORT] OPTION...}
 */
record HaproxyServer(HaproxySection section, HaproxyLine line) {
    private static final Pattern PORT = Pattern.compile("\\d{1,5}");
    private static final Pattern BARE_IPV6 = Pattern.compile("[0-9A-Fa-f]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
    private static final Pattern NAME = Pattern.compile("(?=.*[A-Za-z])[A-Za-z0-9._-]+");

    private static final Pattern SLOTS = Pattern.compile("(?:(\\d{1,4})-)?(\\d{1,4})");
    private static final Pattern PREFIX = Pattern.compile("([a-z0-9+]++@)?(_[\\w-]+\\._tcp\\.)?");

    /** The servers that a line declares: one, one for each slot of a template, or none. A socket in the pod is no member. */
    static Stream<HaproxyServer> of(HaproxySection section, HaproxyLine line) {
        int count = line.startsWith("server") && !line.word(2).startsWith("unix@") ? 1 : 0;
        if (line.startsWith("server-template")) {
            Matcher slots = SLOTS.matcher(line.word(2));
            // A variable stands for several.
            count = slots.matches()
                    ? Integer.parseInt(slots.group(2)) - Integer.parseInt(Objects.toString(slots.group(1), "1")) + 1
                    : 2;
        }
        return Collections.nCopies(Math.max(count, 0), new HaproxyServer(section, line)).stream();
    }

    /** With the port; without a family such as {@code ipv4@}, and without the start of an SRV name. */
    String address() {
        String word = line.word(line.startsWith("server") ? 2 : 3);
        Matcher prefix = PREFIX.matcher(word);
        return prefix.lookingAt() ? word.substring(prefix.end()) : word;
    }

    /** The name or address, without brackets and port. */
    String host() {
        String address = address();
        if (address.startsWith("[")) {
            return address.substring(1, Math.max(address.indexOf(']'), 1));
        }
        return isBareIpv6() || address.indexOf(':') < 0 ? address : address.substring(0, address.indexOf(':'));
    }

    OptionalLong port() {
        return number(address().substring(address().lastIndexOf(':') + 1));
    }

    /** The port that checks connect to, which may be another than that for clients. */
    OptionalLong checkedPort() {
        return section.checks("connect")
                .flatMap(connect -> value(connect.words(), "port").stream())
                .findFirst()
                .or(() -> value("port"))
                .map(HaproxyServer::number)
                .orElseGet(this::port);
    }

    private static OptionalLong number(String digits) {
        return PORT.matcher(digits).matches() ? OptionalLong.of(Long.parseLong(digits)) : OptionalLong.empty();
    }

    /** An IPv6 address without brackets. */
    boolean isBareIpv6() {
        String address = address();
        return address.indexOf(':') != address.lastIndexOf(':')
                && BARE_IPV6.matcher(address).matches();
    }

    /** A name that DNS has to know. */
    boolean isNamed() {
        return NAME.matcher(host()).matches() && !address().startsWith("[");
    }

    Field field() {
        return line.field();
    }

    /** How often it is checked, in milliseconds. */
    OptionalLong interval() {
        return HaproxySection.milliseconds(value("inter").orElse("2s"));
    }

    /** An option that takes a value, from the line or from {@code default-server}. */
    Optional<String> value(String option) {
        return value(line.words(), option).or(() -> section.serverDefault(option));
    }

    /** An option without a value. */
    boolean has(String option) {
        return !line.words().contains("no-" + option)
                && (line.words().contains(option) || section.hasServerDefault(option));
    }

    static Optional<String> value(List<String> words, String option) {
        int at = words.lastIndexOf(option);
        return at > 0 && at + 1 < words.size() ? Optional.of(words.get(at + 1)) : Optional.empty();
    }
}
