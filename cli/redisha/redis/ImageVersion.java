package redisha.redis;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version that the name of an image tells.
 *
 * @param product {@code redis}, {@code valkey} or {@code haproxy}
 * @param number 7.2 is 702; the tag 7 is the newest 7.x, 799
 */
public record ImageVersion(String product, int number) {
    /** Matches the images whose Sentinel counts old votes again after a failover. A digest may be of any patch. */
    public static final String KEEPS_OLD_VOTES =
            "(.*/)?valkey(-sentinel|-bundle)?:v?9\\.((1\\.[0-3]|2\\.0-rc\\d)([-_@].*)?|1(-[^@]*)?@.*)";

    private static final int NEWEST_MINOR = 99;

    /** Images with other names have version numbers of their own. */
    private static final Pattern IMAGE = Pattern.compile(
            "(?:.*/)?(redis|valkey|haproxy)(?:-alpine|-debian|-ubuntu)?:v?(\\d{1,2})(?:\\.(\\d{1,2}))?(?:[-._@][^/]*)?");

    /** Empty for another image, and for a tag such as {@code latest}. */
    public static Optional<ImageVersion> of(String image) {
        Matcher tag = IMAGE.matcher(image);
        if (!tag.matches()) {
            return Optional.empty();
        }
        int minor = tag.group(3) == null ? NEWEST_MINOR : Integer.parseInt(tag.group(3));
        return Optional.of(new ImageVersion(tag.group(1), Integer.parseInt(tag.group(2)) * 100 + minor));
    }

    public boolean isValkey() {
        return product.equals("valkey");
    }

    /** {@code Redis 7.2}. */
    @Override
    public String toString() {
        String name = isValkey() ? "Valkey" : product.equals("redis") ? "Redis" : "HAProxy";
        return name + " " + number / 100 + (number % 100 == NEWEST_MINOR ? "" : "." + number % 100);
    }
}
