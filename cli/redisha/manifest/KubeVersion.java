package redisha.manifest;

import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.finding.UserError;

/** A Kubernetes minor release that redisha knows. */
public record KubeVersion(int minor) implements Comparable<KubeVersion> {
    private static final int FIRST = 28;
    private static final int LATEST = 38;
    private static final Pattern FORM = Pattern.compile("v?1\\.(\\d{1,3})(\\.\\d+)?([-+].*)?");

    public static final KubeVersion OLDEST = new KubeVersion(FIRST);
    public static final KubeVersion NEWEST = new KubeVersion(LATEST);

    public KubeVersion {
        if (minor < FIRST || minor > LATEST) {
            throw new IllegalArgumentException("no such Kubernetes version: 1." + minor);
        }
    }

    /**
     * Reads {@code 1.31}, {@code v1.31.2} or {@code v1.31.2-eks-1}; only the minor release counts. One that is newer than all
     * that are known counts as the newest: clusters are upgraded before redisha is.
     *
     * @param notes takes a sentence about that
     */
    public static KubeVersion parse(String text, Consumer<String> notes) {
        Matcher form = FORM.matcher(text);
        String range = "Give 1." + FIRST + " or a newer one, such as 1." + LATEST + ".";
        if (!form.matches()) {
            throw new UserError("--kube-version " + text + ": not a Kubernetes version", range);
        }
        int minor = Integer.parseInt(form.group(1));
        if (minor < FIRST) {
            throw new UserError("--kube-version " + text + ": not supported", range);
        }
        if (minor > LATEST) {
            notes.accept(
                    "--kube-version " + text + " is newer than all that redisha knows and counts as " + NEWEST + ".");
            return NEWEST;
        }
        return new KubeVersion(minor);
    }

    @Override
    public int compareTo(KubeVersion other) {
        return Integer.compare(minor, other.minor);
    }

    @Override
    public String toString() {
        return "1." + minor;
    }
}
