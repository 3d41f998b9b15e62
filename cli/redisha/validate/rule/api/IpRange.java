package redisha.validate.rule.api;

import static redisha.manifest.NameFormat.quoted;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.validate.rule.Findings;

/**
 * A range of IP addresses.
 *
 * @param bits the address, the highest bit first
 * @param family 32 or 128: how many bits an address has
 * @param length how many of the bits all addresses of the range share
 */
record IpRange(BigInteger bits, int family, int length) {
    /** The release from which the API server refuses what is not written in the usual way. */
    private static final int STRICT = 36;

    private static final Pattern V4 = Pattern.compile("((25[0-5]|2[0-4]\\d|[01]?\\d?\\d)(\\.(?!$)|$)){4}");
    private static final Pattern V6 = Pattern.compile("(?=.*:)[0-9a-fA-F:.]{2,45}");

    /** Reads {@code 10.0.0.0/8} or {@code fd00::/8}; empty when the text is neither. */
    static Optional<IpRange> of(String text) {
        int slash = text.lastIndexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("\\d{1,3}")) {
            return Optional.empty();
        }
        int length = Integer.parseInt(text.substring(slash + 1));
        return address(text.substring(0, slash))
                .map(InetAddress::getAddress)
                .filter(address -> length <= 8 * address.length)
                .map(address -> new IpRange(new BigInteger(1, address), 8 * address.length, length));
    }

    /** The range in a field; reports one that cannot be read, or that names an address inside of the range it means. */
    static Optional<IpRange> read(Field field, Findings findings) {
        String text = field.textOrEmpty().strip();
        Optional<IpRange> range = of(text);
        if (range.isEmpty()) {
            findings.add(
                    field,
                    quoted(text) + " is not a range of addresses",
                    "Write an address and the length of its prefix, as in 10.0.0.0/8.");
        }
        range.filter(each -> text.contains(":") ? !each.first().equals(each.bits) : !text.equals(each.toString()))
                .ifPresent(each -> findings.add(
                        findings.input().minor() < STRICT ? Severity.WARNING : Severity.ERROR,
                        field,
                        quoted(text) + " means " + each,
                        "Write " + each + ", or /" + each.family + " for the one address."));
        return range;
    }

    private BigInteger first() {
        return bits.shiftRight(family - length).shiftLeft(family - length);
    }

    /** All its addresses are in the other range, and the other has more. */
    boolean isStrictlyWithin(IpRange other) {
        return family == other.family
                && length > other.length
                && bits.shiftRight(family - other.length).equals(other.bits.shiftRight(family - other.length));
    }

    static boolean isAddress(String text) {
        return address(text).isPresent();
    }

    /** Reads a single address; empty if the text is not an address. */
    static Optional<InetAddress> address(String text) {
        try {
            if (V4.matcher(text).matches()) {
                byte[] bytes = new byte[4];
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] = (byte) Integer.parseInt(text.split("\\.")[i]);
                }
                return Optional.of(InetAddress.getByAddress(bytes));
            }
            // Java reads an address in brackets without asking DNS.
            return V6.matcher(text).matches() ? Optional.of(InetAddress.getByName("[" + text + "]")) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** {@code 10.0.0.0/8}. */
    @Override
    public String toString() {
        byte[] address = new byte[family / 8];
        byte[] given = first().toByteArray();
        for (int i = 1; i <= Math.min(address.length, given.length); i++) {
            address[address.length - i] = given[given.length - i];
        }
        try {
            return InetAddress.getByAddress(address).getHostAddress() + "/" + length;
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }
}
