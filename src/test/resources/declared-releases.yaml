# Repositories with releases of the chart. A line that must get a finding ends with "# <- SEVERITY RULE".
# "releases" are checked whole, and "not checked" are the others.
# Each repository also has the chart in charts/redis-ha. "given" are the paths to validate; the default is all of it.

a HelmRelease of the chart in the repository:
  releases: 1
  files:
    apps/cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
        values:
          redis:
            config: {maxmemory: 2gb} # <- error ha/maxmemory-above-limit
            resources: {limits: {memory: 800Mi}}

each overlay is a release, and the base alone is none:
  releases: 2
  files: &overlays
    sources/oci.yaml: |
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: OCIRepository
      metadata: {name: store}
      spec: {url: "oci://example.org/charts/redis-ha", ref: {tag: 1.4.0}}
    base/kustomization.yaml: "resources: [cache.yaml]"
    base/cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chartRef: {kind: OCIRepository, name: store}
        valuesFrom: [{kind: ConfigMap, name: more, optional: true}]
        values: {auth: true, replicas: many}
    prod/kustomization.yaml: |
      resources: [../base]
      patches: [{path: patch.yaml}]
      configMapGenerator: [{name: more, files: [values.yaml=more.yaml], options: {disableNameSuffixHash: true}}]
    prod/more.yaml: |
      sentinel: {auth: true, existingSecret: other}
      persistentVolume:
        size: 5GB # <- error values/pattern
    prod/patch.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        values:
          existingSecret: login
          replicas: -3 # <- error values/range
    test/kustomization.yaml: |
      resources: [../base, more.yaml]
      patches:
        - target: {kind: HelmRelease}
          patch: |
            - {op: remove, path: /spec/values/replicas}
            - {op: add, path: /spec/values/existingSecret, value: login}
    test/more.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: more}
      data:
        values.yaml: |
          sentinel: {auth: true, existingSecret: other}

a hook that gets one layer checks its release, and no other:
  releases: 1
  given: [prod/more.yaml]
  files: *overlays

values that cannot be seen lower only what they can mend:
  releases: 0
  not checked: 2
  files:
    cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: redis-ha, version: 1.x, sourceRef: {kind: HelmRepository, name: ours}}}
        valuesFrom:
          - {kind: Secret, name: login} # <- warning input/release
          - {kind: Secret, name: login, targetPath: sentinel.password}
        values:
          auth: true
          sentinel: {auth: true}
          replicas: ${MEMBERS}
          redis:
            config: {maxmemory: 2gb} # <- warning ha/maxmemory-above-limit
            resources: {limits: {memory: 800Mi}}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: queue}
      spec:
        chart: {spec: {chart: redis-ha, version: 1.x, sourceRef: {kind: HelmRepository, name: ours}}}
        valuesFrom: [{kind: Secret, name: login}] # <- warning input/release
        values:
          replcas: 3 # <- error values/unknown-key
          redis: {config: {maxmemory: 400Mi}} # <- error values/meaning

a chart of the same name fails no build:
  releases: 1
  not checked: 1
  files:
    helmfile.yaml: |
      repositories: [{name: theirs, url: "https://dandydeveloper.github.io/charts"}]
      releases:
        - {name: a, chart: theirs/redis-ha, values: [{replcas: 3}]} # <- info input/release
        - {name: b, chart: mirror/redis-ha, version: 4.39.0, values: [{replcas: 3}]} # <- info input/release
        - {name: c, chart: bitnami/redis, values: [{replcas: 3}]}
        - name: d
          chart: mirror/redis-ha # <- warning input/release
          values: [{replcas: 3}] # <- warning values/unknown-key
        - name: e
          chart: mirror/redis-ha
          values: [{replcas: 3, profile: recommended}] # <- error values/unknown-key

an Application has files, a text and parameters:
  releases: 0
  not checked: 1
  files:
    values/cache.yaml: |
      replicas: many
      persistentVolume: {size: 5GB} # <- error values/pattern
    apps/cache.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/platform", ref: values}
          - chart: redis-ha
            targetRevision: 1.4.0
            helm:
              valueFiles: [$values/values/cache.yaml]
              valueObject: {replicas: 5} # <- warning values/section # <- warning input/release
              passwordSecret: login # <- error values/section
              values: |
                haproxy:
                  replcas: 2 # <- error values/unknown-key
              parameters:
                - {name: replicas, value: "3"}
                - {name: redis.port, value: "70000"} # <- error values/range

the rest of a template is checked:
  releases: 0
  not checked: 2
  files:
    set.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: cache}
      spec:
        template:
          spec:
            source:
              path: charts/redis-ha
              helm:
                values: | # <- warning input/release
                  replicas: {{ .members }}
                  persistentVolume: {size: 5GB} # <- error values/pattern
    helmfile.yaml.gotmpl: |
      releases:
        - name: {{ .Environment.Name }}
          chart: ./charts/redis-ha
          values: [cache.yaml.gotmpl] # <- warning input/release
    cache.yaml.gotmpl: |
      {{ if .Values.large }}
      replcas: 5 # <- error values/unknown-key
      {{ end }}

a parent chart has a release for each alias that is on:
  releases: 2
  files:
    shop/Chart.yaml: |
      apiVersion: v2
      name: shop
      dependencies:
        - {name: redis-ha, alias: cache, repository: "file://../charts/redis-ha"}
        - {name: redis-ha, alias: queue, version: 1.4.0, condition: queue.enabled}
        - {name: redis-ha, alias: spare, version: 1.4.0, condition: spare.enabled}
    shop/templates/login.yaml: "auth: {{ .Values.auth }}"
    shop/values.yaml: |
      auth: true
      cache: {replcas: 3} # <- error values/unknown-key
      queue: {enabled: false}
      spare: {enabled: false, replcas: 3}
      redis-ha: {replicas: 5} # <- warning values/section
    shop/prod.yaml: |
      queue: {enabled: true, replicas: -1} # <- error values/range
    shop.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop}
      spec:
        source: {path: shop, helm: {valueFiles: [prod.yaml]}}

a parent chart that nothing installs:
  releases: 1
  given: [shop/values.yaml]
  files:
    shop/Chart.yaml: "{apiVersion: v2, name: shop, dependencies: [{name: redis-ha, version: 1.4.0}]}"
    shop/values.yaml: |
      redis-ha:
        auth: true
        sentinel: {auth: true}
        redis: {config: {maxmemory: 400Mi}} # <- error values/meaning

kustomize, k3s and Fleet:
  releases: 3
  files:
    kustomization.yaml: |
      helmCharts:
        - {name: redis-ha, valuesInline: {replicas: -1}} # <- error values/range
    k3s/cache.yaml: |
      apiVersion: helm.cattle.io/v1
      kind: HelmChart
      metadata: {name: cache}
      spec:
        chart: https://example.org/redis-ha-1.4.0.tgz
        valuesContent: |
          replicas: -1 # <- error values/range
    fleet/fleet.yaml: |
      helm: {chart: ../charts/redis-ha}
      targetCustomizations:
        - helm: {values: {replicas: -1}} # <- error values/range

a generated chart brings its own values, and findings can be ignored:
  releases: 1
  files:
    .redisha.yaml: "ignore: [{rule: ha/even-members, reason: a test, files: [helmfile.yaml]}]"
    own/Chart.yaml: "{apiVersion: v2, name: own, annotations: {generatedAs: own}}"
    own/values.yaml: "{auth: true, sentinel: {auth: true, existingSecret: other}}"
    helmfile.yaml: "releases: [{name: cache, chart: ./own, values: [{existingSecret: login, replicas: 4}]}]"

a refused value hides no other mistake:
  releases: 1
  files:
    helmfile.yaml: "releases: [{name: cache, chart: ./charts/redis-ha, values: [cache.yaml]}]"
    cache.yaml: |
      persistentVolume: {size: 5GB} # <- error values/pattern
      redis:
        resources: {limits: {memory: 800Mi}}
        config:
          maxmemory-policy: allkey-lru # <- error values/meaning
          maxmemory: 2gb # <- warning ha/maxmemory-above-limit

a release that cannot be followed is named:
  releases: 0
  not checked: 1
  files:
    apps.yaml: |
      cache:
        chart: redis-ha # <- warning input/release
        values: {replicas: 5}
    web.yaml: "{redis: {port: many}, ingress: true}"

a mistake inside a value that is passed on:
  releases: 1
  files:
    helmfile.yaml: "releases: [{name: cache, chart: ./charts/redis-ha, values: [cache.yaml]}]"
    cache.yaml: |
      sentinel:
        resources:
          request: # <- error schema/unknown-key
            cpu: 100m
            memory: 64Mi
      haproxy:
        resources:
          request: # <- error schema/unknown-key
            cpu: 100m
            memory: 64Mi
      tolerations:
        - key: first
          effect: NoSchedul # <- error schema/closed-set
        - key: second
          effect: NoSchedul # <- error schema/closed-set
      extraContainers:
        - name: helper
          image: busybox:1.36
          env:
            - name: PORT
              value: 80 # <- error schema/type
            - MODE=fast # <- error schema/type
          comand: # <- error schema/unknown-key
            - sleep
      affinity: |
        nodeAffinity:
          required: {} # <- error schema/unknown-key

a lost indent, and a refused name of a Secret:
  releases: 1
  files:
    helmfile.yaml: "releases: [{name: cache, chart: ./charts/redis-ha, values: [cache.yaml]}]"
    cache.yaml: |
      auth: true
      existingSecret: redis_login # <- error values/meaning
      exporter: # <- warning values/null
      # For Prometheus.
      enabled: true # <- warning values/ambiguous

a helmfile of any name is a template, whose branches may repeat a key:
  releases: 1
  files:
    cache.yaml: |
      releases:
        - name: cache
          chart: ./charts/redis-ha
          installed: {{ env "CACHE" }}
          values: [{replcas: 3}] # <- error values/unknown-key
    web.yaml: |
      releases:
        - name: {{ env "NAME" }}
      {{ if env "NEXT" }}
          chart: next/web
      {{ else }}
          chart: stable/web
      {{ end }}

a helmfile that Windows saved, and one that is broken:
  releases: 1
  not checked: 1
  files:
    cache.YAML: "\uFEFFreleases: [{name: a, chart: ./charts/redis-ha, values: [{replcas: 3}]}] # <- error values/unknown-key"
    helmfile.yaml: |
      releases:
        - chart: ./charts/redis-ha # <- warning input/release
          name: a: b # <- warning input/unreadable

paths of a helmfile have fields of the release, and each environment is a release:
  releases: 2
  files:
    base.yaml: |
      environments: {test: {values: [versions.yaml]}, live: {}}
      templates:
        usual:
          chart: acme/redis-ha
          valuesTemplate: ["{{`{{ .Release.Namespace }}/{{ .Release.Name }}`}}.yaml"]
    versions.yaml: "cache: {version: 1.5.0}"
    helmfile.yaml: |
      bases: [base.yaml]
      ---
      releases:
        - name: cache
          namespace: shop
          version: {{ .Values.cache | get "version" nil | quote }}
          inherit: [{template: usual}]
          values:
            - {{ .Environment.Name }}/{{ "{{ .Release.Name }}" }}.yaml
    shop/cache.yaml: "replcas: 3 # <- error values/unknown-key"
    test/cache.yaml: "replicas: -1 # <- error values/range"
    live/cache.yaml: "replicas: many # <- error values/type"
    old/cache.yaml: "replicas: many"

a path with another expression is not guessed:
  releases: 0
  not checked: 1
  files:
    helmfile.yaml: |
      templates:
        usual: &usual
          values:
            - '{{ env "SITE" }}/absent.yaml' # <- warning input/release
            - '{{ env "SIZE" }}.yaml'
      releases:
        - {<<: *usual, name: cache, chart: ./charts/redis-ha}
    large.yaml: "{replicas: 5, replcas: 3}"
    web.yaml: "ingress: true"

comments, branches and computed keys leave a template readable:
  releases: 0
  not checked: 1
  files:
    helmfile.yaml: |
      {{/* The cache:
      one for each site. */}}
      releases:
        - name: cache
          chart: ./charts/redis-ha
          {{ if env "LIVE" }} # The shop.
          namespace: live
          {{ else }}
          namespace: test
          {{ end }}
          values: [cache.yaml.gotmpl] # <- warning input/release
    cache.yaml.gotmpl: |
      {{ if env "LIVE" }}
      replicas: 5
      {{ else }}
      replicas: 3
      {{ end }}
      {{ env "PART" }}: {enabled: true}
      replcas: 3 # <- error values/unknown-key

a key that nothing of the parent reads, and a monitor that only kustomize leaves out:
  releases: 2
  files:
    shop/Chart.yaml: "{apiVersion: v2, name: shop, dependencies: [{name: redis-ha, version: 1.4.0}]}"
    shop/values.yaml: |
      nodeSelector: &nodes {disk: fast}
      redis-ha:
        nodeSelector: *nodes
        exporter: {enabled: true, serviceMonitor: {enabled: true}}
      persistentVolume: {size: 10Gi} # <- warning values/section
    kustomization.yaml: |
      helmCharts:
        - name: redis-ha # <- warning input/missing-secret
          valuesInline:
            exporter: {enabled: true, serviceMonitor: {enabled: true}} # <- warning values/meaning

an expression that only Helm can evaluate fails no build:
  releases: 0
  not checked: 1
  files:
    shop/Chart.yaml: "{apiVersion: v2, name: shop, dependencies: [{name: redis-ha, repository: 'file://../charts/redis-ha'}]}"
    shop/values.yaml: |
      redis-ha:
        auth: true
        existingSecret: '{{ include "shop.fullname" . }}-redis' # <- warning input/release
        sentinel: {auth: false}
        redis:
          masterGroupName: '{{ .Release.Name | kebabcase }}'

version 1.x is no proof if the values have keys of another chart:
  releases: 1
  not checked: 2
  files:
    helmfile.yaml: |
      releases:
        - name: other
          chart: theirs/redis-ha # <- warning input/release
          version: 1.1.0
          values: [{redis: {password: example}}] # <- warning values/unknown-key
        - name: range
          chart: theirs/redis-ha # <- warning input/release
          version: ">=1.0.0"
          values: [{replcas: 3}] # <- warning values/unknown-key
        - name: ours
          chart: mirror/redis-ha
          version: 1.1.0
          values: [{replcas: 3}] # <- error values/unknown-key

a placeholder in another line does not excuse broken YAML:
  releases: 0
  not checked: 1
  files:
    helmfile.yaml: |
      releases:
        - {name: cache, chart: ./charts/redis-ha, values: [cache.yaml]} # <- warning input/release
    cache.yaml: |
      # The values of <release>.
      nameOverride: ${NAME}
      auth: false
       replicas: 3 # <- error input/unreadable

what Git ignores is not searched for the releases of a file:
  releases: 1
  given: [cache.yaml]
  files:
    .gitignore: "node_modules/"
    cache.yaml: "replicas: 3"
    helmfile.yaml: "releases: [{name: a, chart: ./charts/redis-ha, values: [cache.yaml]}]"
    node_modules/helmfile.yaml: "releases: [{name: b, chart: ../charts/redis-ha, values: [../cache.yaml]}]"

each element of a list generator is a release:
  releases: 2
  files:
    envs/dev/redis.yaml: "replicas: 3"
    envs/prod/redis.yaml: "replicas: -1 # <- error values/range"
    set.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: cache}
      spec:
        goTemplate: true
        generators: [{list: {elements: [{env: dev, app: {chart: redis-ha}}, {env: prod, app: {chart: redis-ha}}]}}]
        template:
          metadata: {name: "cache-{{.env}}"}
          spec:
            source:
              path: "charts/{{ .app.chart }}" # <- warning input/missing-secret
              helm: {valueFiles: ["/envs/{{.env}}/redis.yaml"]}

patterns are expanded, optional files may be absent, and a condition switches a release off:
  releases: 3
  files:
    a/1.yaml: "replicas: many"
    a/2.yaml: "{replicas: 3, sentinel: {quorum: 4}} # <- error values/meaning"
    b/1.yaml: "sentinel: {quorum: 5} # <- error values/meaning"
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/platform", ref: values}
          - chart: redis-ha
            targetRevision: 1.5.0
            helm:
              ignoreMissingValueFiles: true
              valueFiles: [values.yaml, $values/a/*.yaml, $values/absent.yaml]
    helmfile.yaml: |
      environments: {default: {values: [{old: {enabled: false}}]}}
      ---
      releases:
        - {name: pattern, chart: ./charts/redis-ha, values: ["b/*.yaml"]}
        - name: optional
          chart: ./charts/redis-ha
          missingFileHandler: Warn
          values: [{sentinel: {quorum: 6}}, absent.yaml] # <- error values/meaning
        - {name: old, chart: ./charts/redis-ha, condition: old.enabled, values: [{replicas: many}]}

parameters are typed as for --set, and a password may stay in the cluster:
  releases: 3
  files:
    k3s.yaml: |
      apiVersion: helm.cattle.io/v1
      kind: HelmChart
      metadata: {name: cache}
      spec:
        chart: oci://example.org/redisha/redis-ha
        set: {auth: "true", redisPassword: "12345678901234", sentinel.auth: "false", replicas: 3}
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        source:
          path: charts/redis-ha # <- warning input/missing-secret
          helm:
            valuesObject: {tolerations: [{key: a, operator: Exists}]}
            parameters:
              - {name: replicas, value: "+3"}
              - {name: "tolerations[0].effect", value: NoSchedul} # <- error schema/closed-set
    flux.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
        valuesFrom: [{kind: Secret, name: login, valuesKey: password, targetPath: redisPassword}]
        values: {auth: true, sentinel: {auth: false}}

the plugin for Argo CD, and a chart that only its profile names:
  releases: 2
  files:
    cache/redisha.yaml: "replicas: -1 # <- error values/range"
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        source: {path: cache, plugin: {name: redisha, env: [{name: PROFILE, value: recommended}]}}
    k3s.yaml: |
      apiVersion: helm.cattle.io/v1
      kind: HelmChart
      metadata: {name: cache}
      spec:
        chartContent: ARCHIVE
        valuesContent: |
          profile: recommended
          replicas: -1 # <- error values/range

values at a wrong indent are reported:
  releases: 0
  not checked: 1
  files:
    cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart:
          spec:
            chart: redis-ha
            version: 1.5.0
            values: {auth: true, existingSecret: login} # <- warning values/section # <- warning input/release

branches give no false warning, and hide no wrong value outside them:
  releases: 0
  not checked: 1
  files:
    helmfile.yaml: |
      releases:
        - {name: cache, chart: ./charts/redis-ha, values: [cache.yaml.gotmpl]} # <- warning input/release
    cache.yaml.gotmpl: |
      {{- if eq .Environment.Name "prod" }}
      auth: true
      existingSecret: login
      {{- else }}
      auth: false
      {{- end }}
      redis: {config: {maxmemory-policy: allkey-lru}} # <- error values/meaning

an object of an unknown tool names the chart, and a label does not:
  releases: 0
  not checked: 1
  files:
    cache.yaml: |
      apiVersion: helm.crossplane.io/v1beta1
      kind: Release
      metadata: {name: cache, labels: {chart: redis-ha}}
      spec:
        forProvider:
          chart: {name: redis-ha} # <- warning input/release

no tool needs a password in the values:
  releases: 3
  files:
    apps/flux.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: flux}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
        values: {auth: true, sentinel: {auth: true}}
    apps/k3s.yaml: |
      apiVersion: helm.cattle.io/v1
      kind: HelmChart
      metadata: {name: k3s}
      spec:
        chart: redis-ha
        valuesContent: "{profile: single, auth: true, sentinel: {auth: true}}"
    apps/argo.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: argo}
      spec:
        source:
          chart: redis-ha # <- warning input/missing-secret
          helm:
            valuesObject:
              profile: single
              auth: true
              sentinel: {auth: false}

a generator that may choose the chart:
  not checked: 8
  files:
    sets/folders.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: folders}
      spec:
        generators: [{git: {directories: [{path: charts/*}]}}]
        template: {metadata: {name: folders}, spec: {source: {path: "{{path}}"}}} # <- warning input/release
    sets/matrix.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: matrix}
      spec:
        generators: [{matrix: {generators: [{clusters: {}}, {git: {directories: [{path: envs/*/*}]}}]}}]
        template: {metadata: {name: matrix}, spec: {source: {path: "./charts/{{ .path.basename }}"}}} # <- warning input/release
    sets/beside.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: beside}
      spec:
        generators: [{git: {files: [{path: charts/*/Chart.yaml}]}}]
        template: {metadata: {name: beside}, spec: {source: {path: "{{ .path.path }}"}}} # <- warning input/release
    sets/settings.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: settings}
      spec:
        generators: [{git: {files: [{path: "envs/**/app.json"}]}}]
        template: {metadata: {name: settings}, spec: {source: {chart: "{{ .app.chart }}"}}} # <- warning input/release
    sets/clusters.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: clusters}
      spec:
        generators: [{clusters: {}}]
        template: {metadata: {name: clusters}, spec: {source: {path: "{{metadata.annotations.chart}}"}}} # <- warning input/release
    sets/registry.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: registry}
      spec:
        generators: [{clusters: {}}]
        template: {metadata: {name: registry}, spec: {source: {repoURL: example.org/redisha, chart: "{{metadata.labels.chart}}"}}} # <- warning input/release
    sets/function.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: function}
      spec:
        generators: [{list: {elements: [{app: web}, {app: redis-ha}]}}]
        template: {metadata: {name: function}, spec: {source: {path: "charts/{{ .app | lower }}"}}} # <- warning input/release
    sets/plugin.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: plugin}
      spec:
        generators: [{git: {directories: [{path: stores/*}]}}]
        template: {metadata: {name: plugin}, spec: {source: {path: "{{path}}"}}} # <- warning input/release
    envs/dev/redis-ha/values.yaml: "replicas: 3"
    envs/dev/redis-ha/app.json: '{"app": {"chart": "redis-ha"}}'
    stores/cache/redisha.yaml: "replicas: 3"

a generator that cannot choose the chart:
  releases: 1
  files:
    helmfile.yaml: "releases: [{name: cache, chart: ./charts/redis-ha}]"
    sets/excluded.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: excluded}
      spec:
        generators: [{git: {directories: [{path: charts/*}, {path: charts/redis-ha, exclude: true}]}}]
        template: {metadata: {name: excluded}, spec: {source: {path: "{{path}}"}}}
    sets/elsewhere.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: elsewhere}
      spec:
        generators: [{git: {directories: [{path: apps/*}]}}]
        template: {metadata: {name: elsewhere}, spec: {source: {path: "{{path}}"}}}
    sets/settings.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: settings}
      spec:
        generators: [{git: {files: [{path: apps/*/app.yaml}]}}]
        template: {metadata: {name: settings}, spec: {source: {path: "charts/{{chart}}"}}}
    sets/clusters.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: clusters}
      spec:
        generators: [{clusters: {}}]
        template: {metadata: {name: clusters}, spec: {source: {path: "clusters/{{name}}"}}}
    sets/names.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: names}
      spec:
        generators: [{clusters: {}}]
        template: {metadata: {name: names}, spec: {source: {path: "{{name}}"}}}
    sets/registry.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: registry}
      spec:
        generators: [{clusters: {}}]
        template: {metadata: {name: registry}, spec: {source: {repoURL: example.org/charts, chart: "{{metadata.labels.chart}}"}}}
    sets/matrix.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: matrix}
      spec:
        generators: [{matrix: {generators: [{clusters: {}}, {list: {elements: [{app: web}]}}]}}]
        template: {metadata: {name: matrix}, spec: {source: {path: "charts/{{app}}"}}}
    apps/redis-ha/app.yaml: "chart: web"

a reference follows the hash of a generator only with a nameReference:
  releases: 4
  not checked: 2
  files:
    base/kustomization.yaml: "resources: [cache.yaml]"
    base/cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
        valuesFrom: [{kind: ConfigMap, name: more}] # <- warning input/release # <- warning input/release
    hashed/kustomization.yaml: "{resources: [../base], configMapGenerator: [{name: more, files: [values.yaml]}]}"
    hashed/values.yaml: "replicas: 3"
    names/kustomization.yaml: "{resources: [], configurations: [names.yaml]}"
    names/names.yaml: &names "nameReference: [{kind: ConfigMap, fieldSpecs: [{kind: HelmRelease, path: spec/valuesFrom/name}]}]"
    above/kustomization.yaml: "{namespace: above, resources: [../hashed], configurations: [names.yaml]}"
    above/names.yaml: *names
    sibling/kustomization.yaml: "{namespace: sibling, resources: [../hashed, ../names]}"
    merged/kustomization.yaml: |
      namespace: merged
      resources: [../hashed]
      configMapGenerator: [{name: more, behavior: merge, options: {disableNameSuffixHash: true}}]
    plain/kustomization.yaml: |
      namespace: plain
      resources: [../base]
      generatorOptions: {disableNameSuffixHash: true}
      configMapGenerator: [{name: more, files: [values.yaml]}]
    plain/values.yaml: "replicas: 3"
    too-late/kustomization.yaml: "{namespace: late, resources: [../hashed], generatorOptions: {disableNameSuffixHash: true}}"
    other-kind/kustomization.yaml: "{namespace: other, resources: [../hashed], configurations: [names.yaml]}"
    other-kind/names.yaml: "nameReference: [{kind: Secret, fieldSpecs: [{kind: HelmRelease, path: spec/valuesFrom/name}]}]"

a patch that its kustomization does not list:
  releases: 1
  files:
    base/kustomization.yaml: "resources: [cache.yaml]"
    base/cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
    prod/kustomization.yaml: |
      resources: [../base]
      patches:
        - path: listed.yaml
        # - path: patches/switched-off.yaml
    prod/listed.yaml: &patch "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: cache}, spec: {values: {replicas: 5}}}"
    prod/patches/switched-off.yaml: *patch
    prod/examples/large.yaml: *patch
    prod/off.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2 # <- warning kustomize/not-listed
      kind: HelmRelease
      metadata: {name: cache}
      spec: {values: {replicas: 7}}

a password has no effect without auth, also as a placeholder:
  releases: 1
  files:
    cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
        values:
          auth: false
          redisPassword: ${PASSWORD} # <- warning values/meaning

a map whose keys are all refused is not called empty:
  releases: 1
  files:
    kustomization.yaml: |
      helmCharts:
        - name: redis-ha
          valuesInline:
            auth:
              enabled: true # <- error values/type

a prefix or suffix of kustomize renames the Services:
  releases: 1
  files:
    kustomization.yaml: |
      namePrefix: prod- # <- warning kustomize/bad-entry
      helmCharts: [{name: redis-ha}] # <- warning input/missing-secret
    overlay/kustomization.yaml: |
      nameSuffix: -eu # <- warning kustomize/bad-entry
      resources: [..]

a values file beside the kustomization that nothing uses:
  releases: 2
  files:
    kustomization.yaml: |
      # values-large.yaml is for the sale.
      helmCharts: [{name: redis-ha, valuesFile: values.yaml}] # <- warning input/missing-secret
    values.yaml: "replicas: 3"
    values-large.yaml: "replicas: 5"
    values-test.yaml: "replicas: 5"
    values-prod.yaml: "replicas: 5 # <- warning kustomize/not-listed"
    settings.yaml: "colour: blue"
    helmfile.yaml: "releases: [{name: test, chart: ./charts/redis-ha, values: [values-test.yaml]}]"

the Secrets that values name are compared with those of the repository:
  releases: 5
  files:
    helmfile.yaml: |
      releases:
        - name: misspelt
          chart: ./charts/redis-ha
          values:
            - auth: true
              existingSecret: cache-credential # <- warning api/misspelt-reference
              sentinel: {auth: true, existingSecret: only-in-the-cluster}
        - name: other-keys
          chart: ./charts/redis-ha
          values:
            - auth: true
              existingSecret: cache-credentials
              authKey: password # <- warning api/missing-data-key
              sentinel: {auth: true, existingSecret: plain} # <- warning api/missing-data-key
        - name: correct
          chart: ./charts/redis-ha
          values:
            - {auth: true, existingSecret: cache-credentials, authKey: redis}
            - sentinel: {auth: true, existingSecret: plain, authKey: sentinel}
        - name: filled-by-an-operator
          chart: ./charts/redis-ha
          values: [{auth: true, existingSecret: merged, sentinel: {auth: true, existingSecret: merged}}]
        - name: other-namespace
          namespace: test
          chart: ./charts/redis-ha
          values: [{auth: true, existingSecret: of-prod, sentinel: {auth: true, existingSecret: of-prod}}] # <- warning input/missing-secret
    secrets.yaml: |
      apiVersion: bitnami.com/v1alpha1
      kind: SealedSecret
      metadata: {name: cache-credentials}
      spec: {encryptedData: {redis: AgBv}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: plain}, stringData: {sentinel: x}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: of-prod, namespace: prod}, stringData: {user: x}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: merged}, stringData: {user: x}}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: vault}
      spec: {target: {name: merged, creationPolicy: Merge}}

the source of a HelmRelease is one letter off:
  releases: 2
  files:
    cache.yaml: |
      apiVersion: source.toolkit.fluxcd.io/v1
      kind: HelmRepository
      metadata: {name: redisha-charts}
      spec: {url: "https://example.org"}
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: redis-ha, sourceRef: {kind: HelmRepository, name: redisha-chart}}} # <- warning api/misspelt-reference
      ---
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: queue}
      spec:
        chart: {spec: {chart: redis-ha, sourceRef: {kind: HelmRepository, name: redisha-charts-2}}}
a helmfile that cannot be read whole may install a parent chart, and the chart itself:
  not checked: 2
  files:
    helmfile.yaml.gotmpl: |
      {{ readFile "templates.gotmpl" }} # <- warning input/release # <- warning input/release
      releases:
        - {name: shop, <<: *default}
    shop/Chart.yaml: &shop "{apiVersion: v2, name: shop, dependencies: [{name: redis-ha, version: 1.6.0, condition: redis-ha.enabled}]}"
    shop/values.yaml: &off "redis-ha: {enabled: false}"
so may one that computes the chart, or takes lines from elsewhere:
  not checked: 3
  files:
    helmfile.yaml.gotmpl: |
      releases:
      {{ range .Values.apps }}
        - name: {{ . }}
          chart: ./apps/{{ . }} # <- warning input/release
      {{ end }}
    helmfile.d/more.yaml: |
      releases: # <- warning input/release # <- warning input/release
        - {name: web, chart: stable/web}
      {{ readFile "../till/release.txt" }}
    apps/shop/Chart.yaml: *shop
    apps/shop/values.yaml: *off
    till/Chart.yaml: *shop
branches and the computed charts of other folders hide no parent chart:
  releases: 1
  files:
    helmfile.yaml.gotmpl: |
      releases:
      {{/* Only for tests. */}}
      {{- if .Values.web }}
      {{ $name := "web" }}
        - {name: web, chart: "stable/{{ $name }}"}
      {{- end }}
    shop/Chart.yaml: *shop
a chart of Applications may install the chart and its parents:
  not checked: 2
  files:
    root/Chart.yaml: "{apiVersion: v2, name: root}"
    root/templates/apps.yaml: |
      {{- range $name, $app := .Values.apps }}
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: "{{ $name }}"}
      spec:
        source:
          path: charts/{{ $name }} # <- warning input/release # <- warning input/release
      {{- end }}
    charts/shop/Chart.yaml: *shop
a broken Application may install a parent chart, and the chart itself:
  not checked: 2
  files:
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1 # <- warning input/release # <- warning input/release
      kind: Application
      spec: source: {path: shop} # <- error input/unreadable
    shop/Chart.yaml: *shop
each values file of a parent chart is a release with its own line:
  not checked: 4
  files:
    shop/Chart.yaml: |
      {apiVersion: v2, name: shop, dependencies: [{name: redis-ha, version: 1.6.0}]} # <- warning input/release
    shop/values-dev.yaml: "redis-ha: {redis: {config: {maxmemory-policy: allkeys-lru}}} # <- warning input/release"
    shop/values-five.yaml: "redis-ha: {sentinel: {quorum: 4}} # <- warning input/release # <- warning values/meaning"
    shop/values-prod.yaml: "redis-ha: {redis: {config: {maxmemory-policy: allkey-lru}}} # <- warning input/release # <- error values/meaning"
Argo CD reads the files of another source only from the top of that repository:
  releases: 1
  not checked: 3
  files:
    .git/config: '[remote "origin"] url = git@example.org:fork/Shop.git'
    redis.yaml: "replicas: 3"
    values.yaml: "image: nginx # <- warning values/type"
    apps/beside.yaml: "replicas: 3"
    apps/cache.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/team/shop", ref: here}
          - {repoURL: "https://example.org/team/another.git", ref: there}
          - {chart: redisha/redis-ha, helm: {valueFiles: [$here/redis.yaml]}} # <- warning input/missing-secret
          - {chart: redisha/redis-ha, helm: {ignoreMissingValueFiles: true, valueFiles: [$here/beside.yaml]}} # <- warning input/release
          - {chart: redisha/redis-ha, helm: {valueFiles: [$there/values.yaml]}} # <- warning input/release
          - {chart: redisha/redis-ha, helm: {valueFiles: [$none/redis.yaml]}} # <- warning input/release
a parameter is filled in only in the syntax that goTemplate chooses:
  releases: 1
  not checked: 2
  files:
    prod.yaml: "replicas: 3"
    sets.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: plain}
      spec:
        generators: [{list: {elements: [{env: prod}]}}]
        template:
          spec:
            sources:
              - {path: charts/redis-ha, helm: {valueFiles: ["/{{env}}.yaml"]}} # <- warning input/missing-secret
              - {path: charts/redis-ha, helm: {valueFiles: ["/{{.env}}.yaml"]}} # <- warning input/release
      ---
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: go}
      spec:
        goTemplate: true
        generators: [{list: {elements: [{env: prod}]}}]
        template: {spec: {source: {path: charts/redis-ha, helm: {valueFiles: ["/{{env}}.yaml"]}}}} # <- warning input/release
what installs nothing is no release:
  files:
    Taskfile.yml: |
      vars:
        chart: charts/redis-ha # <- info input/release
    extras/redis-ha/notes.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: notes}}"
    app.yaml: "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {path: extras/redis-ha}}}"
an Application in JSON, and Fleet with and without a parent chart:
  releases: 3
  files:
    app.json: '{"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": {"name": "a"}, "spec": {"source": {"path": "charts/redis-ha"}}} # <- warning input/missing-secret'
    fleet.yaml: "helm: {chart: redisha/redis-ha, values: {auth: true, sentinel: {auth: false}}}"
    shop/Chart.yaml: *shop
    shop/fleet.yaml: "helm: {chart: ., values: {redis-ha: {auth: true, sentinel: {auth: false}}}}"
a misspelt section leaves a subchart off, and a new alias leaves it without values:
  releases: 1
  not checked: 1
  files:
    shop/Chart.yaml: *shop
    shop/values.yaml: *off
    shop/prod.yaml: "redis_ha: {enabled: true} # <- warning values/section # <- warning input/release"
    till/Chart.yaml: "{apiVersion: v2, name: till, dependencies: [{name: redis-ha, alias: cache, version: 1.6.0, condition: redis-ha.enabled}]}"
    till/templates/host.yaml: '{{ index .Values "redis-ha" "enabled" }}'
    till/values.yaml: *off
    till/prod.yaml: "redis-ha: {enabled: true, replicas: 5} # <- warning values/section"
a release that its kustomization does not list:
  releases: 2
  files:
    apps/kustomization.yaml: "resources: [web.yaml]"
    apps/web.yaml: "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {source: {chart: web}}}"
    apps/cache.yaml: |
      {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source: {path: charts/redis-ha}}} # <- warning kustomize/not-listed # <- warning input/missing-secret
    queue/kustomization.yaml: "resources: []"
    queue/app.yaml: "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: b}, spec: {source: {path: charts/redis-ha}}} # <- warning input/missing-secret"
a wrong value of a parent chart stays an error beside files that cannot be read whole:
  not checked: 3
  files:
    helmfile.yaml.gotmpl: |
      {{ readFile "shop.gotmpl" }} # <- warning input/release # <- warning input/release # <- warning input/release
      {{ if .Values.till }}
      releases: []
      {{ end }}
    shop/Chart.yaml: *shop
    shop/values.yaml: "redis-ha: {replicas: three} # <- error values/type"
    till/Chart.yaml: *shop
    till/values.yaml: "redis-ha: {replicas: 3}"
unless a release replaces that value:
  releases: 1
  not checked: 2
  files:
    helmfile.yaml: "releases: [{name: shop, chart: ./shop, values: [{redis-ha: {replicas: 3}}]}]"
    helmfile.d/more.yaml.gotmpl: '{{ readFile "more.txt" }} # <- warning input/release # <- warning input/release'
    shop/Chart.yaml: *shop
    shop/values.yaml: "redis-ha: {replicas: three} # <- warning values/type"
fixtures and ignored files are no values of a parent chart:
  releases: 1
  files:
    .gitignore: tmp/
    shop/Chart.yaml: *shop
    shop/tmp/try.yaml: "redis-ha: {replicas: three}"
    shop/tests/values/invalid.yaml: "redis-ha: {replicas: -1}"
another values file of a parent chart may replace a wrong value:
  not checked: 3
  files:
    shop/Chart.yaml: |
      {apiVersion: v2, name: shop, dependencies: [{name: redis-ha, version: 1.6.0}]} # <- warning input/release
    shop/values-common.yaml: |
      redis-ha: # <- warning input/release
        replicas: per-environment # <- warning values/type
        hardAntiAffinity: perhaps # <- error values/type
    shop/values-prod.yaml: "redis-ha: {replicas: 3} # <- warning input/release"
an Application of another product, and a broken file that Git ignores, install no chart:
  releases: 1
  files:
    .gitignore: tmp/
    tmp/notes.yaml.gotmpl: 'releases: {{ readFile "notes.txt" }}'
    wiki/Chart.yaml: "{apiVersion: v2, name: wiki}"
    wiki/templates/application.yaml: |
      apiVersion: app.k8s.io/v1beta1
      kind: Application
      metadata: {name: "{{ .Release.Name }}", annotations: {argocd.argoproj.io/sync-wave: "1"}}
    shop/Chart.yaml: *shop
a path that does not exist may mean the parent chart whose section it has values for:
  releases: 1
  not checked: 2
  files:
    .git/config: '[remote "origin"] url = git@example.org:team/shop.git'
    helmfile.yaml: |
      releases:
        - {name: shop, chart: ./shpo, values: [{redis-ha: {replicas: 5}}]} # <- warning input/release
        - {name: web, chart: stable/web, values: [{cache: {replicas: 5}}]}
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: shop}
      spec:
        sources:
          - {repoURL: "https://example.org/team/shop", path: shpo, helm: {valuesObject: {redis-ha: {replicas: 5}}}} # <- warning input/release
          - {repoURL: "https://example.org/team/web", path: web, helm: {valuesObject: {cache: {replicas: 5}}}}
    shop/Chart.yaml: *shop
    till/Chart.yaml: "{apiVersion: v2, name: till, dependencies: [{name: redis-ha, alias: cache, version: 1.6.0}]}"
a renamed repository keeps its errors, and tagPrefix brings no values:
  releases: 1
  not checked: 1
  files:
    .git/config: '[remote "origin"] url = git@example.org:team/new.git'
    cache.yaml: "sentinel: {quorum: 4} # <- error values/meaning"
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/team/old", ref: values}
          - {chart: redisha/redis-ha, helm: {valueFiles: [$values/cache.yaml]}} # <- warning input/release
          - {chart: redisha/redis-ha, tagPrefix: chart/, helm: {valuesObject: {sentinel: {quorum: 5}}}} # <- error values/meaning
files that say nothing about Redis lower no error of a wrapper:
  releases: 1
  files:
    all/Chart.yaml: &wrapper "{apiVersion: v2, name: all, dependencies: [{name: shop, version: 1.0.0}]}"
    all/charts/shop/Chart.yaml: *shop
    all/charts/shop/values.yaml: *off
    all/values.yaml: "shop: {redis-ha: {enabled: true, sentinel: {quorum: 4}}} # <- error values/meaning"
    all/examples/one.yaml: "shop: {title: one}"
    all/examples/two.yaml: "shop: {colour: red}"
a section one level too high installs nothing:
  not checked: 1
  files:
    all/Chart.yaml: *wrapper
    all/charts/shop/Chart.yaml: *shop
    all/charts/shop/values.yaml: *off
    all/values.yaml: "redis-ha: {enabled: true} # <- warning values/section # <- warning input/release"

a file that may stand for one of another repository is not checked:
  not checked: 1
  files:
    .git/config: '[remote "origin"] url = git@example.org:team/apps.git'
    cache.yaml: "auth: true"
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/team/config", ref: values}
          - chart: redisha/redis-ha
            helm:
              valueFiles: [$values/cache.yaml] # <- warning input/release

an error that only such a file and the Application make together is a warning:
  not checked: 1
  files:
    .git/config: '[remote "origin"] url = git@example.org:team/apps.git'
    cache.yaml: "replicas: 3"
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/team/config", ref: values}
          - chart: redisha/redis-ha
            helm:
              valueFiles: [$values/cache.yaml] # <- warning input/release
              valuesObject: {sentinel: {quorum: 4}} # <- warning values/meaning

a wrong value stays an error in such a file and in the Application:
  not checked: 1
  files:
    .git/config: '[remote "origin"] url = git@example.org:team/apps.git'
    cache.yaml: "replicas: three # <- error values/type"
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/team/config", ref: values}
          - chart: redisha/redis-ha
            helm:
              valueFiles: [$values/cache.yaml] # <- warning input/release
              valuesObject: {hardAntiAffinity: [a]} # <- error values/type

an error of such a file is reported:
  not checked: 1
  files:
    .git/config: '[remote "origin"] url = git@example.org:team/apps.git'
    cache.yaml: |
      auth: true
      redis:
        config: {maxmemory: 2gb} # <- error ha/maxmemory-above-limit
        resources: {limits: {memory: 800Mi}}
    app.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: cache}
      spec:
        sources:
          - {repoURL: "https://example.org/team/config", ref: values}
          - chart: redisha/redis-ha
            helm:
              valueFiles: [$values/cache.yaml] # <- warning input/release

inline values do not excuse their own misspelt names:
  releases: 1
  files:
    cache.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
        values:
          passwordSecret: redis-logn # <- warning api/misspelt-reference
          networkPolicy:
            clients:
              - namespace: billng # <- warning api/misspelt-reference
              - namespace: reports
              - namespace: elsewhere
          tls:
            enabled: true
            issuerRef: {name: interal} # <- warning api/misspelt-reference
    others.yaml: |
      {apiVersion: v1, kind: Secret, metadata: {name: redis-login}, stringData: {auth: x}}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: billing}}
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: report}}
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: job, namespace: reports}}
      ---
      {apiVersion: v1, kind: ServiceAccount, metadata: {name: job, namespace: redis-logn}}
      ---
      {apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: internal}, spec: {selfSigned: {}}}

issuers, certificates and the keys of an ExternalSecret are compared with the repository:
  releases: 9
  files:
    helmfile.yaml: |
      releases:
        - name: wrong-kind
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, issuerRef: {name: company}}}] # <- warning api/misspelt-reference
        - name: right-kind
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, issuerRef: {name: company, kind: ClusterIssuer}}}]
        - name: acme
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, issuerRef: {name: public, kind: ClusterIssuer}}}] # <- warning ha/tls-incomplete
        - name: no-ca
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, secretName: two-files}}] # <- warning api/missing-data-key
        - name: no-root
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, secretName: half-chain}}] # <- warning ha/tls-incomplete
        - name: with-root
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, secretName: whole-chain}}]
        - name: unlisted-key
          chart: ./charts/redis-ha
          values: [{existingSecret: fetched}] # <- warning api/missing-data-key
        - name: listed-key
          chart: ./charts/redis-ha
          values: [{existingSecret: fetched, authKey: password}]
        - name: unknown-keys
          chart: ./charts/redis-ha
          values: [{existingSecret: extracted}]
    others.yaml: |
      {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: company}, spec: {ca: {secretName: root}}}
      ---
      {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: public}, spec: {acme: {server: "https://example.org"}}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: two-files}, stringData: {tls.crt: x, tls.key: x}}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: login}
      spec: {target: {name: fetched}, data: [{secretKey: password, remoteRef: {key: redis}}]}
      ---
      apiVersion: external-secrets.io/v1
      kind: ExternalSecret
      metadata: {name: extracted}
      spec: {data: [{secretKey: user, remoteRef: {key: user}}], dataFrom: [{extract: {key: redis}}]}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: half-chain}
      stringData:
        tls.crt: x
        tls.key: x
        ca.crt: |
          -----BEGIN CERTIFICATE-----
          MIIBdzCCAR2gAwIBAgIUCp+0qTGc24dwSIMZkN9bG7ajdu0wCgYIKoZIzj0EAwIw
          DzENMAsGA1UEAwwEcm9vdDAgFw0yNzAxMDUxMTU1NDlaGA8yMDUxMDgyNzExNTU0
          OVowETEPMA0GA1UEAwwGbWlkZGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
          G9ZLTN0FsNd+KM3vGdy2wdnJ+ZBNuTfhrQGQBwbH6VefWod1bot19RmKkmRwNiHM
          dVKtv4Le6D5SPxHVVb9dw6NTMFEwHQYDVR0OBBYEFOIunMJkWHPxm2vkSiaqIpXL
          DdTaMB8GA1UdIwQYMBaAFD6PRH348rDRusP8WEOxsDvrWmKiMA8GA1UdEwEB/wQF
          MAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIhAOCX7hWR4V84IbtNlyJwUMzz4HXp40cj
          2X92HId5Q79BAiAVyGWJ53bo6L1DqUyI/ulZbp3H8A8QKr+M2ExU+cpMdQ==
          -----END CERTIFICATE-----
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: whole-chain}
      stringData:
        tls.crt: x
        tls.key: x
        ca.crt: |
          -----BEGIN CERTIFICATE-----
          MIIBdTCCARugAwIBAgIUHMJW0qZ5ZdWBdRE2vptbED/5i3kwCgYIKoZIzj0EAwIw
          DzENMAsGA1UEAwwEcm9vdDAgFw0yNzAxMDUxMTU1NDlaGA8yMDUxMDgyNzExNTU0
          OVowDzENMAsGA1UEAwwEcm9vdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABLtj
          DmxPTMWE6E8bG+PaqImmpfCd1RSMP4rF9wYEp4XQKexQbzrRZFcW1CLYBA/HLIgR
          A0opWrJfDuvaMZD9epCjUzBRMB0GA1UdDgQWBBQ+j0R9+PKw0brD/FhDsbA761pi
          ojAfBgNVHSMEGDAWgBQ+j0R9+PKw0brD/FhDsbA761piojAPBgNVHRMBAf8EBTAD
          AQH/MAoGCCqGSM49BAMCA0gAMEUCID2REc1SzwRyTtBv/bC2u//VBPxjXSQoHs7P
          1euumOFeAiEA8aPf1pUSuvySgzjZHBe9USJeXecSQBc0Eo1EhYGJLGY=
          -----END CERTIFICATE-----

a file whose first two bytes add up to those of a byte order mark:
  releases: 1
  files:
    cache.yaml: |
      #کش
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: cache}
      spec:
        chart: {spec: {chart: ./charts/redis-ha, sourceRef: {kind: GitRepository, name: platform}}}
        values: {replicas: 4} # <- warning ha/even-members

objects of other namespaces and stubs of Secrets say nothing about a release:
  releases: 3
  files:
    helmfile.yaml: |
      releases:
        - name: a
          namespace: prod
          chart: ./charts/redis-ha
          values: [{existingSecret: login}] # <- warning api/missing-data-key
        - name: b
          namespace: prod
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, issuerRef: {name: own, kind: ClusterIssuer}}}]
        - name: c
          namespace: prod
          chart: ./charts/redis-ha
          values: [{tls: {enabled: true, secretName: copied}}]
    others.yaml: |
      {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: prod}, stringData: {password: x}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: login, namespace: staging}, stringData: {auth: x}}
      ---
      {apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: own, namespace: other}, spec: {selfSigned: {}}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: copied}, type: kubernetes.io/tls, data: {tls.crt: "", tls.key: ""}}
