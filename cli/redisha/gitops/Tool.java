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

    /** Whether it runs Helm against the cluster, so that a chart can generate a password and find it again. */
    boolean seesCluster() {
        return this != ARGO_CD && this != ARGO_CD_PLUGIN && this != KUSTOMIZE;
    }
}
