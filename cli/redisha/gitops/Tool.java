package redisha.gitops;

/** What installs a release. */
public enum Tool {
    FLUX,
    ARGO_CD,
    /** Argo CD with redisha's own plugin in place of Helm. */
    ARGO_CD_PLUGIN,
    K3S,
    FLEET,
    HELMFILE,
    KUSTOMIZE,
    /** Nothing in the repository installs this parent chart, so a command line has to. */
    HELM;

    /** Whether the chart can look objects up while it is rendered, which it needs to generate a password. */
    public boolean helmSeesCluster() {
        return switch (this) {
            case FLUX, K3S, HELMFILE, HELM -> true;
            // Fleet begins with a dry run, in which this chart sees no cluster.
            case ARGO_CD, ARGO_CD_PLUGIN, FLEET, KUSTOMIZE -> false;
        };
    }
}
