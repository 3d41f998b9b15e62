# A config management plugin with which Argo CD renders applications with redisha. The image of redisha has it where Argo CD looks; for
# another image with redisha on PATH, mount it as cmp-server/config/plugin.yaml in the home folder. Every folder with a values file
# redisha.yaml is an application. Argo CD supplies the name of the release, the namespace, and the version and APIs of the cluster.
apiVersion: argoproj.io/v1alpha1
kind: ConfigManagementPlugin
metadata:
  name: redisha
spec:
  discover:
    fileName: redisha.yaml
  generate:
    command: [sh, -c]
    args:
      - |
        # An Application outside the namespace of Argo CD is called NAMESPACE_NAME.
        set -- "${ARGOCD_APP_NAME#*_}" --namespace "$ARGOCD_APP_NAMESPACE" -f redisha.yaml
        if [ -n "${ARGOCD_ENV_PROFILE:-}" ]; then set -- "$@" --profile "$ARGOCD_ENV_PROFILE"; fi
        if [ -n "${KUBE_VERSION:-}" ]; then set -- "$@" --kube-version "$KUBE_VERSION"; fi
        if [ -n "${KUBE_API_VERSIONS:-}" ]; then set -- "$@" --api-versions "$KUBE_API_VERSIONS"; fi
        exec redisha render "$@"
