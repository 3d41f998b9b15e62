package redisha.model;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import redisha.finding.Shown;
import redisha.finding.UserError;
import redisha.manifest.KubeVersion;

/**
 * Where a release goes: its name and namespace, and what the cluster offers.
 *
 * @param isVersionKnown whether the version is that of the cluster, and not only assumed
 * @param apiVersions API group versions present beyond the built-in ones, such as {@code monitoring.coreos.com/v1}
 */
public record Target(
        String release, String namespace, KubeVersion kubeVersion, boolean isVersionKnown, Set<String> apiVersions) {
    private static final int LONGEST_RELEASE = 53;
    private static final int LONGEST_NAMESPACE = 63;
    private static final Pattern SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");

    public Target {
        if (!isRelease(release)) {
            throw new UserError(
                    "release name '" + Shown.name(release) + "' is not a Kubernetes name",
                    "Use at most " + LONGEST_RELEASE
                            + " lower-case letters, digits, dashes and dots, such as cache-1.");
        }
        if (!isNamespace(namespace)) {
            throw new UserError(
                    "namespace '" + Shown.name(namespace) + "' is not a Kubernetes namespace name",
                    "Use at most " + LONGEST_NAMESPACE + " lower-case letters, digits and dashes.");
        }
        apiVersions = new TreeSet<>(apiVersions);
    }

    /** For a cluster whose version is only assumed. */
    public Target(String release, String namespace, KubeVersion kubeVersion, Set<String> apiVersions) {
        this(release, namespace, kubeVersion, false, apiVersions);
    }

    public boolean offers(String apiVersion) {
        return apiVersions.contains(apiVersion);
    }

    public static boolean isRelease(String name) {
        return name.length() <= LONGEST_RELEASE && SUBDOMAIN.matcher(name).matches();
    }

    public static boolean isNamespace(String name) {
        return name.length() <= LONGEST_NAMESPACE && LABEL.matcher(name).matches();
    }
}
