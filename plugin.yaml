# For Helm 4: helm plugin install this folder, then helm install ... --post-renderer redisha.
apiVersion: v1
type: postrenderer/v1
name: redisha
version: 2.1.0
runtime: subprocess
runtimeConfig:
  platformCommand:
    - command: ${HELM_PLUGIN_DIR}/redisha
      args: [postrender]
