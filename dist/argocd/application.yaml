# An Argo CD application for a folder with a redisha.yaml. repoURL is the address of this repository.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: cache
  namespace: argocd
spec:
  project: default
  source:
    repoURL: https://github.com/OWNER/redisha
    targetRevision: HEAD
    path: dist/argocd/example
    plugin:
      name: redisha
      env:
        - name: PROFILE
          value: recommended
  destination:
    server: https://kubernetes.default.svc
    namespace: cache
