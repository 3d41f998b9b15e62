# The cases of RepositoryTest: files, the paths that are given (by default the top folder), and all findings.

files that are no manifests are left out:
  files:
    web.yaml: &web |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "web:1", ports: [{name: http, containerPort: 80}]}]}
    values.yaml: "redis: {port: 1}"
    playbook.yml: "- hosts: all"
    tsconfig.json: "{a: 1, // no JSON\n,,}"
    dashboard.json: '{"panels": [{"id": 1, "kind": "a", "metadata": {}}]}'
    cluster.yaml: "{apiVersion: kind.x-k8s.io/v1alpha4, kind: Cluster}"
    skaffold.yaml: "{apiVersion: skaffold/v4beta6, kind: Config, metadata: {name: a}}"
  finds:
    - INFO input/no-object values.yaml
    - INFO input/no-object playbook.yml
    - INFO input/no-object tsconfig.json
    - INFO input/no-object dashboard.json
    - INFO input/no-object cluster.yaml
    - INFO input/no-object skaffold.yaml

a broken manifest is still a manifest:
  files:
    web.yaml: *web
    no-kind.yaml: "apiVersion: v1\nmetadata: {name: a}"
    windows.yaml: "\uFEFFapiVersion: v1\r\nmetadata: {name: a}"
    no-yaml.yaml: "apiVersion: v1\nkind: [\n"
    no-name.yaml: "apiVersion: v1\nkind: Namespace"
    app/kustomization.yaml: "resources: [listed.yaml]"
    app/listed.yaml: "a: 1"
    broken/kustomization.yaml: "resources: ["
  finds:
    - ERROR input/no-object no-kind.yaml
    - ERROR input/no-object windows.yaml
    - ERROR input/unreadable no-yaml.yaml
    - ERROR api/object-without-name no-name.yaml
    - ERROR input/no-object app/listed.yaml
    - ERROR input/unreadable broken/kustomization.yaml

a file that is named must be a manifest:
  files: {web.yaml: *web, tasks.yaml: "a: 1"}
  given: [web.yaml, tasks.yaml]
  finds: [ERROR input/no-object tasks.yaml]

an entry that ignores such a file stays valid:
  files:
    web.yaml: *web
    .redisha.yaml: "ignore: [{rule: input/no-object, reason: tasks}]"
  finds: []

templates are left out, and plain files of a chart are judged:
  files:
    chart/Chart.yaml: "apiVersion: v2\nname: a"
    chart/templates/a.yaml: "{{- if .Values.a }}\nkind: Pod\n{{- end }}"
    chart/templates/plain.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, dta: {}}"
    jinja.yaml: "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: {{ team }}"
  finds:
    - INFO input/no-object chart/Chart.yaml
    - INFO input/template chart/templates/a.yaml
    - ERROR schema/unknown-key chart/templates/plain.yaml
    - INFO input/template jinja.yaml

of an encrypted object the names and keys are checked:
  files:
    good.yaml: |
      {apiVersion: v1, kind: Secret, metadata: {name: a}, data: {auth: "ENC[AES256_GCM,data:YQ==]"}, sops: {version: 3.10.2}}
    bad.yaml: |
      {apiVersion: v1, kind: Secret, metadata: {name: b}, data: {a b: "ENC[AES256_GCM,data:YQ==]"}, sops: {version: 3.10.2}}
    lost.yaml: |
      {apiVersion: v1, kind: Secret, metadata: {name: c}, data: {auth: "ENC[AES256_GCM,data:YQ==]"}}
  given: [good.yaml, bad.yaml, lost.yaml]
  finds:
    - INFO input/encrypted good.yaml
    - INFO input/encrypted bad.yaml
    - ERROR api/bad-data-key bad.yaml
    - ERROR api/bad-base64 lost.yaml

a placeholder hides its own value and nothing else:
  files:
    a.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "${APP}", namespace: $ARGOCD_ENV_NAMESPACE}
      spec:
        replicas: ${REPLICAS:=2}
        minReadySecond: ${READY}
        selector: {matchLabels: {app: "${APP}"}}
        template:
          metadata: {labels: {app: web, team: __TEAM__}}
          spec:
            containers:
              - {name: a, image: "<path:kv/data/app#registry>/web:1"}
              - {name: b, image: "ref+vault://kv/app#/image"}
              - {name: c, image: "{{ .Values.image }}"}
  finds: [INFO input/placeholder a.yaml, ERROR schema/unknown-key a.yaml, ERROR api/bad-image a.yaml]

ko and ERB fill in their values:
  files:
    a.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        terminationGracePeriodSeconds: <%= grace %>
        containers: [{name: a, image: "ko://example.org/web"}]
    b.yaml: |
      apiVersion: v1
      kind: ConfigMap
      <% if named %>
      metadata: {name: web}
      <% end %>
  finds: [INFO input/placeholder a.yaml, INFO input/template b.yaml]

of a patch the keys and types are checked:
  files: &patched
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    prod/kustomization.yaml: "{resources: [../base], patches: [{path: more.yaml}, {path: typo.yaml}, {path: ops.yaml, target: {kind: Pod}}]}"
    prod/more.yaml: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {strategy: {$patch: delete}}}"
    prod/typo.yaml: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replica: 3}}"
    prod/ops.yaml: "[{op: remove, path: /spec/a}]"
    prod/old-patch.yaml: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}}"
  finds:
    - INFO input/patch prod/more.yaml
    - INFO input/patch prod/typo.yaml
    - ERROR schema/unknown-key prod/typo.yaml
    - INFO input/patch prod/ops.yaml
    - WARNING api/no-containers prod/old-patch.yaml

a patch is one when it is named too:
  files: *patched
  given: [prod/more.yaml]
  finds: [INFO input/patch prod/more.yaml]

what kustomize fills in is not missing:
  files:
    base/kustomization.yaml: "{resources: [web.yaml, binding.yaml], commonLabels: {app: web}}"
    base/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          spec:
            hostname: FILLED
            subdomain: NOT_FILLED
            containers: [{name: web, image: IMAGE, volumeMounts: [{name: data, mountPath: /data}]}]
    base/binding.yaml: &binding |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: web}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{kind: ServiceAccount, name: web}]
    volume/kustomization.yaml: |
      kind: Component
      patches:
        - target: {kind: Deployment}
          patch: "[{op: add, path: /spec/template/spec/volumes, value: [{name: data, emptyDir: {}}]}]"
    prod/kustomization.yaml: |
      namespace: prod
      resources: [../base]
      components: [../volume]
      images: [{name: IMAGE, newName: web}]
      replacements: [{targets: [{select: {name: web}, fieldPaths: [spec.template.spec.hostname]}]}]
  finds:
    - INFO input/kustomized base/web.yaml
    - ERROR api/bad-name-in-pod base/web.yaml
    - INFO input/kustomized base/binding.yaml
    - INFO input/kustomized prod/kustomization.yaml
    - INFO input/kustomized volume/kustomization.yaml

Flux has the settings of kustomize too:
  files:
    clusters/web.yaml: |
      {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: web}, spec: {path: ./apps/web, targetNamespace: web}}
    apps/web/binding.yaml: *binding
    apps/other/binding.yaml: *binding
  finds: [INFO input/kustomized apps/web/binding.yaml, ERROR api/bad-subject apps/other/binding.yaml]

clusters have the same objects, and each its own mistakes:
  files:
    stage/web.yaml: *web
    stage/service.yaml: &service "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}"
    prod/web.yaml: *web
    prod/again.yaml: *web
    prod/service.yaml: &typo "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: webb}, ports: [{port: 80}]}}"
  finds: [WARNING api/same-object-twice prod/web.yaml, WARNING api/service-selects-nothing prod/service.yaml]

folders of one application are judged together:
  files: {workloads/web.yaml: *web, services/web.yaml: *typo}
  finds: [ERROR api/service-selects-nothing services/web.yaml]

an overlay is judged with its base:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    stage/kustomization.yaml: "resources: [../base, service.yaml]"
    stage/service.yaml: *service
    prod/kustomization.yaml: "{resources: [../base, service.yaml], commonLabels: {stage: prod}}"
    prod/service.yaml: *typo
  finds: [WARNING api/service-selects-nothing prod/service.yaml]

a remote base may have the pods:
  files:
    kustomization.yaml: "resources: [web.yaml, service.yaml, https://example.org/base.yaml]"
    web.yaml: *web
    service.yaml: *typo
  finds:
    - WARNING api/service-selects-nothing service.yaml
    - INFO input/kustomized kustomization.yaml

another folder may have the pods:
  files:
    a/kustomization.yaml: "resources: [web.yaml, service.yaml]"
    a/web.yaml: *web
    a/service.yaml: *typo
    b/pod.yaml: "{apiVersion: v1, kind: Pod, metadata: {name: b, labels: {app: webb}}, spec: {containers: [{name: b, image: b}]}}"
  finds: [WARNING api/service-selects-nothing a/service.yaml]

an operator may make the pods:
  files:
    web.yaml: *web
    service.yaml: *typo
    database.yaml: "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}}"
  given: [web.yaml, service.yaml, database.yaml]
  finds: [WARNING api/service-selects-nothing service.yaml]

a certificate makes none:
  files:
    web.yaml: *web
    service.yaml: *typo
    certificate.yaml: "{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web}}"
  finds: [ERROR api/service-selects-nothing service.yaml]

a Rollout has pods:
  files:
    service.yaml: *service
    rollout.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "Web:1"}]}}}
  finds: [ERROR api/bad-image rollout.yaml]

a custom resource is not the kind of the same name:
  files:
    knative.yaml: "{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: a}, spec: {template: {spec: {containers: [{image: a}]}}}}"
    volcano.yaml: "{apiVersion: batch.volcano.sh/v1alpha1, kind: Job, metadata: {name: a}, spec: {tasks: []}}"
  finds: []

an empty selector and the blank image of an OpenShift trigger are valid:
  files:
    job.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata: {name: a, annotations: {image.openshift.io/triggers: "[]"}}
      spec: {selector: {}, template: {spec: {restartPolicy: Never, containers: [{name: a, image: " "}]}}}
  finds: []

what is not in use may be incomplete:
  files:
    base/unused/kustomization.yaml: "resources: [class.yaml]"
    base/unused/class.yaml: &partial "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}}"
    base/used/kustomization.yaml: "resources: [class.yaml]"
    base/used/class.yaml: *partial
    prod/kustomization.yaml: "resources: [../base/used]"
    notes/class.yaml: *partial
    local/patches/storage/class.yaml: *partial
  finds:
    - WARNING schema/required base/unused/class.yaml
    - ERROR schema/required base/used/class.yaml
    - WARNING schema/required notes/class.yaml
    - WARNING schema/required local/patches/storage/class.yaml

the labels of any pod template count:
  files:
    web.yaml: *web
    service.yaml: *typo
    custom.yaml: |
      {apiVersion: example.org/v1, kind: App, metadata: {name: a}, spec: {template: {metadata: {labels: {app: webb}}, spec: {containers: [{name: a}]}}}}
  finds: []

a Rollout may label its canaries:
  files:
    service.yaml: *typo
    rollout.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec:
        strategy: {canary: {canaryMetadata: {labels: {app: webb}}}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}
  finds: [WARNING api/service-selects-nothing service.yaml]

kustomizations that make no sense stop nothing:
  files:
    a/kustomization.yaml: "{resources: [., ../b, 5, {}, web.yaml], patches: [a, {path: .}, {patch: '[', target: {name: '('}}], images: 1}"
    a/web.yaml: *partial
    b/kustomization.yaml: "{resources: [../a], components: [.], replacements: [{path: none.yaml}], labels: [1]}"
  finds:
    - ERROR schema/required a/web.yaml
    - ERROR input/unreadable a/kustomization.yaml
    - ERROR schema/type a/kustomization.yaml
    - ERROR schema/type a/kustomization.yaml
    - ERROR schema/type a/kustomization.yaml
    - ERROR schema/type a/kustomization.yaml
    - ERROR kustomize/missing-file b/kustomization.yaml
    - ERROR schema/type b/kustomization.yaml
    - ERROR kustomize/bad-entry a/kustomization.yaml
    - ERROR kustomize/bad-entry a/kustomization.yaml
    - ERROR kustomize/bad-entry b/kustomization.yaml
    - ERROR kustomize/bad-entry b/kustomization.yaml
    - INFO input/kustomized a/kustomization.yaml
    - INFO input/kustomized b/kustomization.yaml

a placeholder for a number hides what is said about its parent, and no more:
  files:
    port.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {defaultBackend: {service: {name: a, port: {number: "${PORT}"}}}}
    both.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: b}
      spec: {defaultBackend: {service: {name: a, port: {name: "${NAME}", number: 80}}}}
    no-selector.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: ${N}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
  finds:
    - INFO input/placeholder port.yaml
    - ERROR api/bad-ingress-backend both.yaml
    - INFO input/placeholder no-selector.yaml
    - ERROR schema/required no-selector.yaml

a placeholder in quotes does not make broken YAML a template:
  files:
    web.yaml: *web
    broken.yaml: |
      apiVersion: v1
      kind: Pod
      command: ["sh", "-c", "echo {{x}}"
    jinja.yaml: |
      apiVersion: v1
      kind: Pod
      image: "{{ image | default("web") }}"
  finds: [ERROR input/unreadable broken.yaml, INFO input/template jinja.yaml]

templates of ytt and assertions of kuttl are left out:
  files:
    ytt.yaml: "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: #@ data.values.name"
    comment.yaml: "#@ops: give it a name\napiVersion: v1\nkind: Namespace"
    e2e/00-assert.yaml: &ready "{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, status: {readyReplicas: 1}}"
    e2e/01-errors.yaml: *ready
  finds:
    - INFO input/template ytt.yaml
    - ERROR api/object-without-name comment.yaml
    - INFO input/no-object e2e/00-assert.yaml
    - INFO input/no-object e2e/01-errors.yaml

Argo CD may apply a part of an object:
  files:
    part.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: a, annotations: {argocd.argoproj.io/sync-options: "ServerSideApply=true, Validate=false"}}
      spec: {replicas: 3, pasued: true}
  finds: [INFO input/patch part.yaml, ERROR schema/unknown-key part.yaml]

files that git-crypt has locked are left out:
  files:
    kustomization.yaml: "{resources: [web.yaml, secret.yaml], patches: [{path: more.yaml}]}"
    web.yaml: *web
    secret.yaml: &locked "\0GITCRYPT\0\x01abc"
    more.yaml: *locked
  finds: [INFO input/encrypted secret.yaml, INFO input/encrypted more.yaml]

the pod template of a Rollout has a schema, and that of another operator has none:
  files:
    rollout.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Rollout
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: web, image: "web:1", imag: a, ports: [{containerPort: 99999}]}]}}}
    other.yaml: |
      apiVersion: example.org/v1
      kind: App
      metadata: {name: web}
      spec: {template: {spec: {containers: [{imag: a}]}}}
  finds: [ERROR schema/unknown-key rollout.yaml, ERROR schema/range rollout.yaml]

a kustomization that is the whole input misses objects for certain:
  files: {kustomization.yaml: "resources: [web.yaml, service.yaml]", web.yaml: *web, service.yaml: *typo}
  finds: [ERROR api/service-selects-nothing service.yaml]

the name of a folder hides nothing:
  files:
    patches/web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: webb}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
  finds: [ERROR api/selector-misses-template patches/web.yaml]

a patch affects only the object that it names:
  files:
    kustomization.yaml: |
      resources: [web.yaml, worker.yaml]
      patches: [{target: {name: web-worker}, patch: "[{op: replace, path: /spec/replicas, value: 3}]"}]
    web.yaml: &negative |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: -1
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
    worker.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: web-worker}}"
  finds:
    - ERROR schema/range web.yaml
    - WARNING kustomize/no-target kustomization.yaml
    - INFO input/kustomized kustomization.yaml

a patch affects only the list item that it names:
  files:
    kustomization.yaml: "{resources: [pod.yaml], patches: [{path: more.yaml}]}"
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        volumes: [{name: data, emptyDir: {}}]
        containers:
          - name: web
            image: web
            env: [{name: PORT, value: 8080}, {name: STAGE, value: 1}]
            volumeMounts: [{name: data, mountPath: /a}, {name: cache, mountPath: /b}, {name: dta, mountPath: /c}]
    more.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        volumes: [{name: cache, emptyDir: {}}]
        containers: [{name: web, env: [{name: STAGE, value: prod}]}]
  finds:
    - ERROR schema/type pod.yaml
    - ERROR api/mount-without-volume pod.yaml
    - INFO input/kustomized pod.yaml
    - INFO input/patch more.yaml

what only some overlays correct is a warning:
  files: &corrected
    base/kustomization.yaml: "{resources: [web.yaml], namePrefix: shop-}"
    base/web.yaml: *negative
    prod/kustomization.yaml: |
      resources: [../base]
      patches: [{target: {name: shop-web}, patch: "[{op: replace, path: /spec/replicas, value: 3}]"}]
    stage/kustomization.yaml: "resources: [../base]"
  finds:
    - WARNING schema/range base/web.yaml
    - INFO input/kustomized prod/kustomization.yaml

what every overlay corrects is a note:
  files:
    <<: *corrected
    stage/kustomization.yaml: "resources: [../prod]"
  finds:
    - INFO input/kustomized base/web.yaml
    - INFO input/kustomized prod/kustomization.yaml

a target with a selector is certain if the object is written with those labels:
  files:
    a/kustomization.yaml: |
      resources: [web.yaml]
      patches: [{target: {labelSelector: "own notin (true)"}, patch: "[{op: remove, path: /spec/replicas}]"}]
    a/web.yaml: *negative
    b/kustomization.yaml: |
      resources: [web.yaml]
      patches: [{target: {labelSelector: "tier=web"}, patch: "[{op: remove, path: /spec/replicas}]"}]
    b/web.yaml: *negative
  finds:
    - INFO input/kustomized a/web.yaml
    - WARNING schema/range b/web.yaml
    - INFO input/kustomized a/kustomization.yaml
    - INFO input/kustomized b/kustomization.yaml

Flux may get its patches from a patch, and its path from a variable:
  files:
    apps/prod/kustomization.yaml: "resources: [class.yaml]"
    apps/prod/class.yaml: *partial
    cluster/kustomization.yaml: "{resources: [apps.yaml], patches: [{path: all.yaml, target: {kind: Kustomization}}]}"
    cluster/apps.yaml: |
      {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: apps}, spec: {path: "./apps/${STAGE}"}}
    cluster/all.yaml: |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: any}
      spec: {patches: [{target: {kind: StorageClass}, patch: "[{op: add, path: /provisioner, value: a}]"}]}
  finds: [INFO input/kustomized apps/prod/class.yaml, INFO input/patch cluster/all.yaml]

kustomize replaces its vars, and no others:
  files:
    kustomization.yaml: "{resources: [a.yaml, b.yaml], vars: [{name: A, objref: {kind: Pod, name: a}}]}"
    a.yaml: "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a, env: [{name: P, value: $(A)}]}]}}"
    b.yaml: "{apiVersion: v1, kind: Pod, metadata: {name: b}, spec: {containers: [{name: a, image: a, env: [{name: P, value: $(B)}]}]}}"
  finds: [INFO input/kustomized a.yaml, WARNING api/env-reference-undefined b.yaml]

the keys and types of a kustomization are checked as kustomize reads them:
  files:
    key/kustomization.yaml: "resource: []"
    type/kustomization.yaml: "images: [{name: web, newTag: 1.2}]"
    kind/kustomization.yaml: "{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomisation}"
    fine/kustomization.yaml: "{resources: null, namesuffix: -a, commonLabels: {a: b}}"
  finds:
    - ERROR schema/unknown-key key/kustomization.yaml
    - ERROR schema/type type/kustomization.yaml
    - ERROR schema/closed-set kind/kustomization.yaml
    - ERROR kustomize/bad-entry kind/kustomization.yaml

the local paths of a kustomization exist:
  files:
    resource/kustomization.yaml: "resources: [none.yaml]"
    patch/kustomization.yaml: "patches: [{path: none.yaml}]"
    generator/kustomization.yaml: "configMapGenerator: [{name: a, files: [key=none.conf]}]"
    folder/kustomization.yaml: "resources: [plain]"
    folder/plain/web.yaml: *web
    twice/kustomization.yaml: "resources: [web.yaml, ./web.yaml]"
    twice/web.yaml: *web
    remote/kustomization.yaml: |
      resources: ["github.com/a/b/c?ref=v1", "git@example.org:a/b.git", "https://example.org/a.yaml", "../${STAGE}"]
  finds:
    - ERROR kustomize/missing-file resource/kustomization.yaml
    - ERROR kustomize/missing-file patch/kustomization.yaml
    - ERROR kustomize/missing-file generator/kustomization.yaml
    - ERROR kustomize/missing-file folder/kustomization.yaml
    - ERROR kustomize/listed-twice twice/kustomization.yaml
    - INFO input/kustomized remote/kustomization.yaml

inline patches and operations are checked:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    key/kustomization.yaml: |
      resources: [../base]
      patches: [{target: {kind: Deployment}, patch: "[{op: add, path: /spec/replica, value: 2}]"}]
    verb/kustomization.yaml: |
      resources: [../base]
      patches: [{target: {kind: Deployment}, patch: "[{op: repalce, path: /spec/replicas, value: 2}]"}]
    value/kustomization.yaml: |
      resources: [../base]
      patches:
        - patch: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec: {template: {spec: {containers: [{name: web, resources: {limits: {memory: 1GB}}}]}}}
    no-kind/kustomization.yaml: |
      resources: [../base]
      patches: [{patch: "{apiVersion: apps/v1, metadata: {name: web}}"}]
  finds:
    - ERROR schema/unknown-key key/kustomization.yaml
    - ERROR kustomize/bad-patch verb/kustomization.yaml
    - ERROR api/bad-quantity value/kustomization.yaml
    - ERROR kustomize/bad-patch no-kind/kustomization.yaml
    - INFO input/kustomized key/kustomization.yaml
    - INFO input/kustomized no-kind/kustomization.yaml
    - INFO input/kustomized value/kustomization.yaml
    - INFO input/kustomized verb/kustomization.yaml

a patch needs its object where all resources are known:
  files:
    base/kustomization.yaml: "{resources: [web.yaml], configMapGenerator: [{name: settings}]}"
    base/web.yaml: *web
    name/kustomization.yaml: |
      {resources: [../base], patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: wbe}}"}]}
    remote/kustomization.yaml: |
      resources: [../base, "https://example.org/a.yaml"]
      patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: wbe}}"}]
    kind/kustomization.yaml: |
      resources: ["https://example.org/a.yaml"]
      patches: [{patch: "{apiVersion: apps/v1, kind: Deploymnet, metadata: {name: web}}"}]
    generated/kustomization.yaml: |
      {resources: [../base], patches: [{patch: "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}"}]}
    target/kustomization.yaml: |
      {resources: [../base], patches: [{target: {name: wbe}, patch: "[{op: remove, path: /spec/replicas}]"}]}
    container/kustomization.yaml: |
      resources: [../base]
      patches:
        - patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{name: wbe}]}}}}"
    replicas/kustomization.yaml: "{resources: [../base], replicas: [{name: wbe, count: 2}]}"
    image/kustomization.yaml: "{resources: [../base], images: [{name: webb, newTag: a}]}"
    version/kustomization.yaml: |
      {resources: [../base], patches: [{patch: "{kind: Deployment, metadata: {name: web}}"}]}
    case/kustomization.yaml: |
      {resources: [../base], patches: [{target: {kind: deployment}, patch: "[{op: remove, path: /spec/replicas}]"}]}
    merge/kustomization.yaml: |
      {resources: [../base], configMapGenerator: [{name: settings, behavior: merge}, {name: setings, behavior: merge}]}
  finds:
    - ERROR kustomize/no-target version/kustomization.yaml
    - WARNING kustomize/no-target case/kustomization.yaml
    - ERROR kustomize/no-target merge/kustomization.yaml
    - ERROR kustomize/no-target name/kustomization.yaml
    - ERROR schema/unknown-kind kind/kustomization.yaml
    - WARNING kustomize/no-target target/kustomization.yaml
    - WARNING kustomize/no-target container/kustomization.yaml
    - ERROR kustomize/no-target replicas/kustomization.yaml
    - WARNING kustomize/no-target image/kustomization.yaml
    - INFO input/kustomized case/kustomization.yaml
    - INFO input/kustomized container/kustomization.yaml
    - INFO input/kustomized generated/kustomization.yaml
    - INFO input/kustomized kind/kustomization.yaml
    - INFO input/kustomized name/kustomization.yaml
    - INFO input/kustomized remote/kustomization.yaml
    - INFO input/kustomized replicas/kustomization.yaml
    - INFO input/kustomized target/kustomization.yaml
    - INFO input/kustomized version/kustomization.yaml

a variable or braces in a text do not make broken YAML a template:
  files:
    web.yaml: *web
    variable.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n   namespace: ${TEAM}\n"
    text.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n   namespace: b\ndata:\n  a: |\n    {{ .Status }}\n"
  finds: [ERROR input/unreadable variable.yaml, ERROR input/unreadable text.yaml]

broken YAML that is no manifest is a warning:
  files: {web.yaml: *web, values.yaml: "a: 1\n b: 2\n"}
  finds: [WARNING input/unreadable values.yaml, INFO input/no-object values.yaml]

a hidden folder with manifests is named:
  files: {web.yaml: *web, .k8s/web.yaml: *web, .github/ci.yaml: "jobs: {}"}
  finds: [INFO input/hidden .k8s]

what a test of Chainsaw expects is left out:
  files:
    chainsaw-test.yaml: |
      {apiVersion: chainsaw.kyverno.io/v1alpha1, kind: Test, metadata: {name: a}, spec: {steps: [{try: [{assert: {file: ready.yaml}}]}]}}
    ready.yaml: *partial
    applied.yaml: *partial
  finds: [INFO input/no-object ready.yaml, ERROR schema/required applied.yaml]

the two lines of helm pull are no document:
  files:
    a.yaml: "Pulled: example.org/a:1\nDigest: sha256:0\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: a}}"
  given: [a.yaml]
  finds: []

the user may leave out paths:
  files:
    .redisha.yaml: "exclude: [tests/, '**/*.old.yaml']"
    web.yaml: *web
    tests/a/class.yaml: *partial
    tests-of-ours/class.yaml: *partial
    app/class.old.yaml: *partial
  finds:
    - INFO input/excluded tests
    - INFO input/excluded app/class.old.yaml
    - ERROR schema/required tests-of-ours/class.yaml

a folder with most of the findings is named:
  files:
    web.yaml: *web
    tests/data/a.yaml: "{apiVersion: v1, kind: Namespace, metadata: {name: a}, a: 1, b: 1, c: 1, d: 1, e: 1, f: 1, g: 1, h: 1, i: 1, j: 1}"
  finds:
    - INFO input/one-folder tests/data
    - &key ERROR schema/unknown-key tests/data/a.yaml
    - *key
    - *key
    - *key
    - *key
    - *key
    - *key
    - *key
    - *key
    - *key

a path of Flux is missed if its source is this repository:
  files:
    apps/web/web.yaml: *web
    a.yaml: &flux |
      {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}, spec: {path: apps/web, sourceRef: {name: own}}}
    stage/a.yaml: *flux
    typo.yaml: |
      {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: b}, spec: {path: apps/wbe, sourceRef: {name: own}}}
    other.yaml: |
      {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: c}, spec: {path: apps/db, sourceRef: {name: other}}}
  finds: [WARNING kustomize/missing-file typo.yaml]

a duration in a definition is one of Go:
  files:
    crd.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: timers.example.org}
      spec:
        group: example.org
        scope: Namespaced
        names: {kind: Timer, plural: timers}
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {every: {type: string, format: duration}}}}
    timer.yaml: "{apiVersion: example.org/v1, kind: Timer, metadata: {name: a}, every: 5m}"
  finds: []

an expression of Chainsaw is a placeholder:
  files:
    a.yaml: "{apiVersion: v1, kind: Namespace, metadata: {name: ($namespace)}}"
    b.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: b}, immutable: "(contains(env('MODE'), 'fixed'))"}
  finds: [INFO input/placeholder a.yaml, INFO input/placeholder b.yaml]

a component belongs under components, and nothing else does:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    part/kustomization.yaml: "{kind: Component, namespace: a}"
    right/kustomization.yaml: "{resources: [../base], components: [../part]}"
    resource/kustomization.yaml: "resources: [../base, ../part]"
    component/kustomization.yaml: "components: [../base]"
    file/kustomization.yaml: "components: [web.yaml]"
    file/web.yaml: *web
  finds:
    - ERROR kustomize/bad-entry resource/kustomization.yaml
    - ERROR kustomize/bad-entry component/kustomization.yaml
    - ERROR kustomize/bad-entry file/kustomization.yaml

kustomize refuses a circle, a literal without a key and an empty kustomization:
  files:
    self/kustomization.yaml: "{resources: [., web.yaml], namePrefix: a-}"
    self/web.yaml: *web
    a/kustomization.yaml: "resources: [../b]"
    b/kustomization.yaml: "resources: [../a]"
    literal/kustomization.yaml: "secretGenerator: [{name: a, literals: [A, =b, C=, '${PAIR}']}]"
    blank/kustomization.yaml: "# Nothing yet.\n"
    head/kustomization.yaml: "kind: Kustomization\nresources:\n"
    list/kustomization.yaml: "resources: []"
  finds:
    - ERROR kustomize/bad-entry self/kustomization.yaml
    - ERROR kustomize/bad-entry a/kustomization.yaml
    - ERROR kustomize/bad-entry b/kustomization.yaml
    - ERROR kustomize/bad-entry literal/kustomization.yaml
    - ERROR kustomize/bad-entry literal/kustomization.yaml
    - ERROR kustomize/bad-entry blank/kustomization.yaml
    - ERROR kustomize/bad-entry head/kustomization.yaml

prefixes and suffixes add up to a name that is too long:
  files:
    base/kustomization.yaml: "{resources: [job.yaml], namePrefix: twenty-characters-a-}"
    base/job.yaml: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: twelve-chars}
      spec:
        schedule: "@daily"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}}
    fits/kustomization.yaml: "{resources: [../base], nameSuffix: -twenty-characters-b}"
    long/kustomization.yaml: "{resources: [../base], nameSuffix: -twenty-characters-bc}"
  finds: [ERROR api/bad-object-name long/kustomization.yaml]

a patch mounts a volume that nothing adds:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    wrong/kustomization.yaml: &mounts "{resources: [../base], patches: [{path: p.yaml, target: {kind: Deployment}}]}"
    wrong/p.yaml: |
      - {op: add, path: /spec/template/spec/volumes, value: [{name: keys, emptyDir: {}}]}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts, value: [{name: jwt-keys, mountPath: /a}]}
    right/kustomization.yaml: *mounts
    right/p.yaml: |
      - {op: add, path: /spec/template/spec/volumes, value: []}
      - {op: add, path: /spec/template/spec/volumes/-, value: {name: keys, emptyDir: {}}}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts, value: [{name: keys, mountPath: /a}]}
    merged/kustomization.yaml: *mounts
    merged/p.yaml: &mount |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: web, volumeMounts: [{name: keys, mountPath: /a}]}]}}}
    early/kustomization.yaml: *mounts
    early/p.yaml: *mount
    late/kustomization.yaml: |
      resources: [../early]
      patches:
        - target: {kind: Deployment}
          patch: "[{op: add, path: /spec/template/spec/volumes, value: [{name: keys, emptyDir: {}}]}]"
  finds:
    - INFO input/patch wrong/p.yaml
    - INFO input/patch right/p.yaml
    - INFO input/patch merged/p.yaml
    - INFO input/patch early/p.yaml
    - WARNING kustomize/no-target wrong/p.yaml
    - WARNING kustomize/no-target merged/p.yaml
    - INFO input/kustomized late/kustomization.yaml

a file that an object needs is not listed:
  files:
    dropped/kustomization.yaml: "resources: [pod.yaml]"
    dropped/pod.yaml: &needs |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: a, image: "a:1", envFrom: [{configMapRef: {name: settings}}]}]}
    dropped/settings.yaml: &settings "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}"
    dropped/spare.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
    dropped/nameless.yaml: "{apiVersion: v1, kind: Pod, metadata: {generateName: a-}, spec: {containers: [{name: a, image: 'a:1'}]}}"
    generated/kustomization.yaml: "{resources: [pod.yaml], configMapGenerator: [{name: settings}]}"
    generated/pod.yaml: *needs
    generated/settings.yaml: *settings
  finds: [WARNING kustomize/not-listed dropped/kustomization.yaml]

what kustomize builds as it is meant gets no finding:
  files:
    base/kustomization.yaml: "resources: [web.yaml, none.yaml, none.yaml]"
    base/web.yaml: *web
    base/none.yaml: "# Nothing yet.\n"
    renamed/kustomization.yaml: |
      resources: [../base]
      patches: [{target: {name: web}, patch: "[{op: replace, path: /metadata/name, value: api}]"}]
      replicas: [{name: api, count: 3}]
    pattern/kustomization.yaml: "{resources: [../base], images: [{name: web.*, newTag: '2'}]}"
  finds:
    - INFO input/kustomized renamed/kustomization.yaml

kustomize ignores what a path has before its first slash:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    dot/kustomization.yaml: |
      {resources: [../base], patches: [{target: {kind: Deployment}, patch: "[{op: add, path: ./spec/replicas, value: 1}]"}]}
    key/kustomization.yaml: |
      {resources: [../base], patches: [{target: {kind: Deployment}, patch: "[{op: add, path: spec/replicas, value: 1}]"}]}
  finds:
    - WARNING kustomize/bad-patch dot/kustomization.yaml
    - WARNING kustomize/bad-patch key/kustomization.yaml
    - ERROR schema/unknown-key key/kustomization.yaml
    - INFO input/kustomized dot/kustomization.yaml
    - INFO input/kustomized key/kustomization.yaml

files that may be alternatives get one warning for their folder:
  files:
    examples/a.yaml: *web
    examples/b.yaml: *web
    examples/c.yaml: *web
    examples/d.yaml: *settings
    examples/e.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
    built/kustomization.yaml: "resources: [a.yaml, b.yaml, c.yaml]"
    built/a.yaml: *web
    built/b.yaml: *web
    built/c.yaml: *web
    flux.yaml: *flux
    apps/web/a.yaml: *web
    apps/web/b.yaml: *web
    apps/web/c.yaml: *web
  finds:
    - WARNING api/same-object-twice examples/b.yaml
    - INFO api/same-object-twice examples/c.yaml
    - WARNING api/same-object-twice examples/e.yaml
    - WARNING api/same-object-twice examples/e.yaml
    - WARNING api/same-object-twice built/b.yaml
    - WARNING api/same-object-twice built/c.yaml
    - WARNING api/same-object-twice apps/web/b.yaml
    - WARNING api/same-object-twice apps/web/c.yaml

a name is one letter off an object of another folder or of a generator:
  files:
    storage/claims.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: photos-1}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      {apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: login}, spec: {target: {name: logins}}}
    app/kustomization.yaml: "{resources: [claim.yaml, map.yaml, secret.yaml, right.yaml], configMapGenerator: [{name: setting}]}"
    app/map.yaml: *needs
    prod/kustomization.yaml: |
      resources: [../app]
      patches:
        - target: {kind: Pod, name: c}
          patch: "- {op: add, path: /spec/containers/0/envFrom/-, value: {configMapRef: {name: seting}}}"
    app/claim.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: b}
      spec:
        volumes: [{name: a, persistentVolumeClaim: {claimName: phots-1}}]
        containers: [{name: a, image: "a:1", volumeMounts: [{name: a, mountPath: /a}]}]
    app/secret.yaml: |
      {apiVersion: v1, kind: Pod, metadata: {name: c}, spec: {containers: [{name: a, image: "a:1", envFrom: [{secretRef: {name: logni}}]}]}}
    app/right.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: d}
      spec:
        volumes: [{name: a, persistentVolumeClaim: {claimName: photos-2}}]
        containers: [{name: a, image: "a:1", volumeMounts: [{name: a, mountPath: /a}], envFrom: [{secretRef: {name: logins}}]}]
  finds:
    - WARNING api/misspelt-reference app/map.yaml
    - WARNING api/misspelt-reference prod/kustomization.yaml
    - WARNING api/misspelt-reference app/claim.yaml
    - WARNING api/misspelt-reference app/secret.yaml
    - INFO input/kustomized prod/kustomization.yaml

an operation needs the fields on its path:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    wrong/kustomization.yaml: |
      resources: [../base]
      patches:
        - target: {kind: Deployment}
          patch: |
            - {op: add, path: /spec/template/spec/containers/1/args, value: [a]}
            - {op: add, path: /spec/template/spec/tolerations/-, value: {operator: Exists}}
            - {op: add, path: /spec/template/metadata/annotations/a, value: b}
            - {op: replace, path: /spec/template/spec/containers/0/ports/1, value: {containerPort: 1}}
            - {op: remove, path: /spec/paused}
    right/kustomization.yaml: |
      resources: [../base]
      patches:
        - target: {kind: Deployment}
          patch: |
            - {op: replace, path: /spec/replicas, value: 1}
            - {op: add, path: /metadata/annotations/a, value: b}
            - {op: add, path: /spec/template/spec/containers/-1/args, value: [a]}
            - {op: add, path: /spec/template/spec/volumes, value: []}
            - {op: add, path: /spec/template/spec/volumes/-, value: {name: a, emptyDir: {}}}
    sidecar/kustomization.yaml: |
      resources: [../base]
      commonAnnotations: {a: b}
      patches:
        - patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{name: a, image: a, env: []}]}}}}"
    later/kustomization.yaml: |
      resources: [../sidecar]
      patches:
        - target: {kind: Deployment}
          patch: |
            - {op: add, path: /spec/template/spec/containers/1/args, value: [a]}
            - {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: A}}
            - {op: add, path: /spec/template/metadata/annotations/c, value: d}
    remote/kustomization.yaml: |
      resources: [../base]
      patches:
        - path: https://example.org/sidecar.yaml
        - {target: {kind: Deployment}, patch: "- {op: add, path: /spec/template/spec/containers/1/args, value: [a]}"}
  finds:
    - &path WARNING kustomize/no-target wrong/kustomization.yaml
    - *path
    - *path
    - *path
    - *path
    - INFO input/kustomized later/kustomization.yaml
    - INFO input/kustomized remote/kustomization.yaml
    - INFO input/kustomized right/kustomization.yaml
    - INFO input/kustomized sidecar/kustomization.yaml
    - INFO input/kustomized wrong/kustomization.yaml

a missing file does not hide a patch for nothing:
  files:
    kustomization.yaml: |
      resources: [web.yaml, none.yaml]
      patches:
        - patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}}"
        - patch: "{apiVersion: v1, kind: Service, metadata: {name: shop}}"
        - {target: {kind: Deployment}, patch: "- {op: remove, path: /spec/paused}"}
    web.yaml: *web
  finds:
    - ERROR kustomize/missing-file kustomization.yaml
    - WARNING kustomize/no-target kustomization.yaml
    - WARNING kustomize/no-target kustomization.yaml
    - INFO input/kustomized kustomization.yaml

all that a setting says about its object must fit:
  files:
    base/kustomization.yaml: "{resources: [web.yaml], configMapGenerator: [{name: settings}]}"
    base/web.yaml: *web
    group/kustomization.yaml: |
      {resources: [../base], patches: [{target: {group: app, name: web}, patch: "- {op: add, path: /spec/replicas, value: 1}"}]}
    version/kustomization.yaml: |
      {resources: [../base], patches: [{target: {version: v1beta1, name: web}, patch: "- {op: add, path: /spec/replicas, value: 1}"}]}
    namespace/kustomization.yaml: |
      {resources: [../base], patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}}"}]}
    replicas/kustomization.yaml: "{resources: [../base], replicas: [{name: settings, count: 1}]}"
    source/kustomization.yaml: "{resources: [../base], replacements: [{source: {kind: Deployment, name: wbe}, targets: []}]}"
    shop/kustomization.yaml: "{resources: [../base], namespace: shop}"
    right/kustomization.yaml: |
      resources: [../shop]
      replacements: [{source: {kind: ConfigMap, name: settings}, targets: []}]
      patches:
        - patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}}"
        - {target: {group: apps, version: v1, namespace: default}, patch: "- {op: add, path: /spec/replicas, value: 1}"}
  finds:
    - WARNING kustomize/no-target group/kustomization.yaml
    - WARNING kustomize/no-target version/kustomization.yaml
    - WARNING kustomize/no-target namespace/kustomization.yaml
    - ERROR kustomize/no-target replicas/kustomization.yaml
    - ERROR kustomize/no-target source/kustomization.yaml
    - INFO input/kustomized group/kustomization.yaml
    - INFO input/kustomized namespace/kustomization.yaml
    - INFO input/kustomized replicas/kustomization.yaml
    - INFO input/kustomized right/kustomization.yaml
    - INFO input/kustomized source/kustomization.yaml
    - INFO input/kustomized version/kustomization.yaml

the values of settings are checked:
  files:
    refused/kustomization.yaml: |
      patches: [{target: {kind: Pod}}, {path: "https://example.org/a.yaml", patch: "{apiVersion: v1, kind: Pod, metadata: {name: a}}"}]
      resources: ["https://example.org/b.yaml"]
      configMapGenerator: [{literals: [a=b]}, {name: a, literals: [a=b, a=c]}]
    invalid/kustomization.yaml: |
      namespace: My_Shop
      commonLabels: {a: b c}
      labels: [{pairs: {a b: c}}]
      images: [{name: a, newTag: "a:1"}, {name: b, digest: abc}]
      configMapGenerator: [{name: My_Map, literals: [a b=c], behavior: merged}]
    right/kustomization.yaml: |
      namespace: ${TEAM}
      commonLabels: {example.org/a: ""}
      images: [{name: a, newTag: "1@sha256:0a"}, {name: b, digest: "sha256:0a"}]
      configMapGenerator: [{name: a-, literals: [a=b c, b=c=d], behavior: create}]
  finds:
    - &refused ERROR kustomize/bad-entry refused/kustomization.yaml
    - *refused
    - *refused
    - *refused
    - &invalid WARNING kustomize/bad-entry invalid/kustomization.yaml
    - *invalid
    - *invalid
    - *invalid
    - *invalid
    - *invalid
    - *invalid
    - *invalid
    - INFO input/kustomized refused/kustomization.yaml

a prefix spoils the name of a custom resource:
  files:
    kustomization.yaml: "{resources: [a.yaml], namePrefix: my_shop-}"
    a.yaml: "{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web}}"
  finds: [WARNING api/bad-object-name kustomization.yaml]

a merged patch has known directives and names its containers, and its pods keep their selector:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    directive/kustomization.yaml: |
      {resources: [../base], patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, $patch: remove}"}]}
    nameless/kustomization.yaml: |
      resources: [../base]
      patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [{image: a}]}}}}"}]
    label/kustomization.yaml: |
      resources: [../base]
      patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {metadata: {labels: {app: shop}}}}}"}]
    other/kustomization.yaml: "resources: [web.yaml]"
    other/web.yaml: *web
    both/kustomization.yaml: |
      resources: [../other]
      patches:
        - patch: |
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}}}
  finds:
    - WARNING kustomize/bad-patch directive/kustomization.yaml
    - WARNING kustomize/bad-patch nameless/kustomization.yaml
    - WARNING kustomize/bad-patch label/kustomization.yaml
    - INFO input/kustomized both/kustomization.yaml
    - INFO input/kustomized directive/kustomization.yaml
    - INFO input/kustomized label/kustomization.yaml
    - INFO input/kustomized nameless/kustomization.yaml

a build gets an object twice:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    stage/kustomization.yaml: "{resources: [../base], configMapGenerator: [{name: settings}]}"
    prod/kustomization.yaml: "{resources: [../base], namespace: prod}"
    twice/kustomization.yaml: "resources: [../base, ../stage]"
    apart/kustomization.yaml: "resources: [../stage, ../prod]"
    again/kustomization.yaml: "{resources: [../stage], configMapGenerator: [{name: settings}], secretGenerator: [{name: settings}]}"
  finds: [WARNING kustomize/listed-twice twice/kustomization.yaml, WARNING kustomize/listed-twice again/kustomization.yaml]

a patch may be a List or one line of JSON, and nested keys may have capitals:
  files:
    web.yaml: *web
    list.yaml: "{apiVersion: v1, kind: List, items: [{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}]}"
    kustomization.yaml: |
      resources: [web.yaml]
      patches: [{Path: list.yaml}]
      patchesStrategicMerge: ['{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"replicas":3}}']
      configMapGenerator: [{Name: settings}]
  finds:
    - INFO input/patch list.yaml
    - INFO input/kustomized kustomization.yaml

the name of a file is no patch:
  files:
    web.yaml: *web
    kustomization.yaml: "{resources: [web.yaml], patches: [{patch: replicas.yaml}]}"
  finds:
    - ERROR kustomize/bad-patch kustomization.yaml
    - INFO input/kustomized kustomization.yaml

an overlay may complete the name that its base begins:
  files:
    base/web.yaml: *web
    base/kustomization.yaml: "{resources: [web.yaml], nameSuffix: '-'}"
    prod/kustomization.yaml: "{resources: [../base], nameSuffix: prod}"
    wrong/kustomization.yaml: "{resources: [../base], namePrefix: wrong-}"
  finds: [ERROR api/bad-object-name wrong/kustomization.yaml]

a pattern to exclude may begin with a slash, as in .gitignore:
  files:
    .redisha.yaml: "exclude: [/tests]"
    web.yaml: *web
    tests/broken.yaml: "{apiVersion: v1, kind: Service, metadata: {name: Web}}"
  finds: [INFO input/excluded tests]

a wrong value is an error in a part too, and a kustomization in another tree makes no part:
  files:
    tools/kustomization.yaml: "resources: []"
    tools/web.yaml: &negative |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: -1
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}
    plain/web.yaml: *negative
  finds:
    - ERROR schema/range tools/web.yaml
    - WARNING schema/required tools/web.yaml
    - ERROR schema/range plain/web.yaml
    - ERROR schema/required plain/web.yaml

a folder above the checkout is no base:
  given: [base/checkout]
  files:
    base/checkout/kustomization.yaml: "resources: [class.yaml]"
    base/checkout/class.yaml: *partial
  finds:
    - ERROR schema/required base/checkout/class.yaml

a missing file that git ignores may be made later:
  files:
    .gitignore: "*.out.yaml\n/b/made/\n"
    a/kustomization.yaml: "resources: [all.out.yaml]"
    b/kustomization.yaml: "resources: [made/all.yaml]"
    c/.gitignore: "!all.out.yaml"
    c/kustomization.yaml: "resources: [all.out.yaml, made/all.yaml]"
  finds:
    - WARNING kustomize/missing-file a/kustomization.yaml
    - WARNING kustomize/missing-file b/kustomization.yaml
    - ERROR kustomize/missing-file c/kustomization.yaml
    - ERROR kustomize/missing-file c/kustomization.yaml

a placeholder for an image may have a colon or a slash:
  files:
    pod.yaml: '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: "<image:tag>"}]}}'
    other.yaml: '{apiVersion: v1, kind: Pod, metadata: {name: b}, spec: {containers: [{name: a, image: "r.io/<team/app>:1"}]}}'
    unset.yaml: '{apiVersion: v1, kind: Pod, metadata: {name: c}, spec: {containers: [{name: a, image: "<no value>"}]}}'
  finds:
    - INFO input/placeholder pod.yaml
    - INFO input/placeholder other.yaml
    - ERROR api/bad-image unset.yaml

what only a build shows is named as not checked:
  files:
    base/kustomization.yaml: "{resources: [web.yaml], namespace: shop}"
    base/web.yaml: *web
    scaled/kustomization.yaml: "{resources: [../base], replicas: [{name: web, count: 5}]}"
    patched/kustomization.yaml: |
      resources: [../base]
      patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 1}}"}]
    remote/kustomization.yaml: "resources: ['https://example.org/web.yaml']"
  finds:
    - INFO input/kustomized scaled/kustomization.yaml
    - INFO input/kustomized patched/kustomization.yaml
    - INFO input/kustomized remote/kustomization.yaml

a placeholder may stand for what another object asks for:
  files:
    label.yaml: |
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web, env: prod}, ports: [{port: 80}]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web, env: "${ENV}"}}
      spec: {containers: [{name: a, image: "web:1"}]}
  given: [label.yaml]
  finds: [WARNING api/service-selects-nothing label.yaml, INFO input/placeholder label.yaml]

a placeholder in another field excuses nothing:
  files:
    image.yaml: |
      {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web, env: prod}, ports: [{port: 80}]}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web, env: test}}
      spec: {containers: [{name: a, image: "${IMAGE}"}]}
  given: [image.yaml]
  finds: [ERROR api/service-selects-nothing image.yaml, INFO input/placeholder image.yaml]

a placeholder may stand for a key:
  files:
    a.yaml: |
      {apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {"${MORE}": a, containers: [{name: a, image: "web:1"}]}}
  finds: [INFO input/placeholder a.yaml]

every overlay adds the key that a pod asks for:
  files: &asking
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: |
      {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {color: blue}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec: {containers: [{name: a, image: "web:1", env: [{name: A, valueFrom: {configMapKeyRef: {name: web, key: region}}}]}]}
    prod/kustomization.yaml: "{resources: [../base], patches: [{path: region.yaml}]}"
    prod/region.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {region: east}}"
  finds: [INFO input/kustomized base/web.yaml, INFO input/patch prod/region.yaml]

one overlay of two adds the key that a pod asks for:
  files:
    <<: *asking
    test/kustomization.yaml: "resources: [../base]"
  finds: [WARNING api/missing-data-key base/web.yaml, INFO input/patch prod/region.yaml]

a file with a directive of kustomize is a patch, though nothing lists it:
  files:
    gone.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: logs, $patch: delete}]}}}
  finds: [INFO input/patch gone.yaml]

a patch may mount a volume of the base, and images may name what a patch has set:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: "web:1", volumeMounts: [{name: tmp, mountPath: /tmp}]}]
        volumes: [{name: tmp, emptyDir: {}}]
    prod/kustomization.yaml: |
      resources: [../base]
      patches:
        - patch: "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, volumeMounts: [{name: tmp, mountPath: /run}]}]}}"
        - {target: {kind: Pod}, patch: "[{op: replace, path: /spec/containers/0/image, value: 'shop:1'}]"}
      images: [{name: shop, newTag: "2"}]
  finds: [INFO input/kustomized prod/kustomization.yaml]

a patch may name an object that another one has renamed:
  files:
    kustomization.yaml: |
      resources: [web.yaml]
      patches:
        - {target: {kind: Deployment, name: web}, patch: "[{op: replace, path: /metadata/name, value: shop}]"}
        - patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: shop}, spec: {replicas: 2}}"
    web.yaml: *web
  finds: [INFO input/kustomized kustomization.yaml]

an overlay may delete an object of its base to bring its own:
  files:
    base/kustomization.yaml: "resources: [web.yaml]"
    base/web.yaml: *web
    without/kustomization.yaml: |
      resources: [../base]
      patches: [{patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, $patch: delete}"}]
    prod/kustomization.yaml: "resources: [../without, web.yaml]"
    prod/web.yaml: *web
  finds: [INFO input/kustomized without/kustomization.yaml]

operations need a target, and a patch with a target has its keys checked:
  files:
    a/kustomization.yaml: |
      {resources: [web.yaml], patches: [{patch: "[{op: remove, path: /spec/selector}]"}]}
    a/web.yaml: *web
    b/kustomization.yaml: |
      resources: [web.yaml]
      patches: [{target: {kind: Deployment}, patch: "{apiVersion: apps/v1, kind: Any, metadata: {name: any}, spec: {replica: 2}}"}]
    b/web.yaml: *web
  finds:
    - ERROR kustomize/bad-patch a/kustomization.yaml
    - ERROR schema/unknown-key b/kustomization.yaml
    - INFO input/kustomized a/kustomization.yaml
    - INFO input/kustomized b/kustomization.yaml
