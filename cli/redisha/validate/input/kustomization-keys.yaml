# The JSON schema of a kustomization.yaml, after the types of sigs.k8s.io/kustomize/api/types.
type: object
additionalProperties: false
properties:
  apiVersion: {enum: [kustomize.config.k8s.io/v1beta1, kustomize.config.k8s.io/v1alpha1]}
  kind: {enum: [Kustomization, Component]}
  metadata: &map {type: object}
  namespace: &text {type: string}
  namePrefix: *text
  nameSuffix: *text
  resources: &texts {type: array, items: *text}
  bases: *texts
  components: *texts
  crds: *texts
  configurations: *texts
  generators: *texts
  transformers: *texts
  validators: *texts
  patchesStrategicMerge: *texts
  buildMetadata: {type: array, items: {enum: [managedByLabel, originAnnotations, transformerAnnotations]}}
  openapi: &pairs {type: object, additionalProperties: *text}
  commonLabels: *pairs
  commonAnnotations: *pairs
  sortOptions: *map
  helmGlobals: {type: object, additionalProperties: false, properties: {chartHome: *text, configHome: *text}}
  helmChartInflationGenerator: &maps {type: array, items: *map}
  labels:
    type: array
    items:
      type: object
      additionalProperties: false
      properties:
        pairs: *pairs
        includeSelectors: &switch {type: boolean}
        includeTemplates: *switch
        includeVolumeClaimTemplates: *switch
        fields: *maps
  patches: &patches
    type: array
    items:
      type: object
      additionalProperties: false
      properties:
        path: *text
        patch: *text
        options: {type: object, additionalProperties: *switch}
        target: &selector
          type: object
          additionalProperties: false
          properties:
            group: *text
            version: *text
            kind: *text
            name: *text
            namespace: *text
            isClusterScoped: *switch
            labelSelector: *text
            annotationSelector: *text
  patchesJson6902: *patches
  images: &images
    type: array
    items:
      type: object
      additionalProperties: false
      properties: {name: *text, newName: *text, newTag: *text, tagSuffix: *text, digest: *text}
  imageTags: *images
  replicas:
    type: array
    items: {type: object, additionalProperties: false, properties: {name: *text, count: {type: integer, minimum: 0}}}
  replacements:
    type: array
    items:
      type: object
      additionalProperties: false
      properties:
        path: *text
        source: *map
        sourceValue: *text
        targets:
          type: array
          items:
            type: object
            additionalProperties: false
            properties: {select: *selector, reject: {type: array, items: *selector}, fieldPaths: *texts, options: *map}
  vars:
    type: array
    items: {type: object, additionalProperties: false, properties: {name: *text, objref: *pairs, fieldref: *pairs}}
  generatorOptions: &options
    type: object
    additionalProperties: false
    properties: {labels: *pairs, annotations: *pairs, disableNameSuffixHash: *switch, immutable: *switch}
  configMapGenerator:
    type: array
    items:
      type: object
      additionalProperties: false
      properties: &generator
        name: *text
        namespace: *text
        behavior: *text
        literals: *texts
        files: *texts
        envs: *texts
        env: *text
        options: *options
  secretGenerator:
    type: array
    x-secret: true
    items:
      type: object
      x-secret: true
      additionalProperties: false
      properties:
        <<: *generator
        type: *text
        literals: &secrets {type: array, x-secret: true, items: {type: string, x-secret: true}}
        files: *secrets
        envs: *secrets
  helmCharts:
    type: array
    items:
      type: object
      additionalProperties: false
      properties:
        name: *text
        version: *text
        repo: *text
        releaseName: *text
        namespace: *text
        nameTemplate: *text
        kubeVersion: *text
        valuesFile: *text
        valuesMerge: *text
        valuesInline: *map
        additionalValuesFiles: *texts
        apiVersions: *texts
        includeCRDs: *switch
        skipHooks: *switch
        skipTests: *switch
        debug: *switch
        devel: *switch
