id: configuration/kustomize
level: do
minutes: 20
world: { nodes: 2, seed: 20 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml]
  files:
    - scene/base/deployment.yaml
    - scene/base/kustomization.yaml
    - scene/staging/kustomization.yaml
protect: true
tasks:
  overlay:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl kustomize scene/prod, where: { kind: Deployment, metadata.name: prod-web }, message: no-overlay }
        - { command: kubectl kustomize scene/prod, where: { kind: ConfigMap, metadata.name: "prod-*" }, message: no-prefix }
        - { command: kubectl kustomize scene/prod, where: { kind: Deployment, spec.replicas: 3 }, message: wrong-replicas }
        - { command: kubectl kustomize scene/prod, where: { "spec.template.spec.containers[*].image": "wordpress:6.8" }, message: old-image }
        - { command: kubectl kustomize scene/base, where: { kind: Deployment, spec.replicas: 1 }, message: base-changed }
        - { command: kubectl kustomize scene/base, where: { "spec.template.spec.containers[*].image": "wordpress:6.9" }, message: base-changed }
  no-copy:
    mode: level
    weight: 2
    needs: [overlay]
    check:
      command: >-
        sed -i 's/^      containers:/      hostname: inherited\n      containers:/' scene/base/deployment.yaml; kubectl kustomize scene/prod
      contains: inherited
      message: copied
  apply:
    mode: level
    needs: [overlay]
    check:
      all:
        - { object: { resource: deployments.apps, name: prod-web }, message: not-there-yet }
        - object: { resource: deployments.apps, name: prod-web }
          where: { spec.selector.matchLabels.env: prod }
          message: no-selector-label
        - { object: { resource: deployments.apps, name: prod-web }, where: { status.readyReplicas: 3 }, message: not-there-yet }
        - { object: { resource: deployments.apps, name: staging-web }, where: { status.readyReplicas: 1 }, message: not-there-yet }
        - { container: { resource: deployments.apps, name: prod-web }, image: "wordpress:6.8" }
        - { command: kubectl kustomize scene/prod, where: { kind: Deployment, spec.selector.matchLabels.env: prod }, message: label-not-in-overlay }
        - { routes: { name: web }, to: { labels: { env: prod } }, message: wrong-customers }
  override-config:
    mode: level
    weight: 2
    needs: [apply]
    check:
      all:
        - command: kubectl exec deploy/prod-web -- printenv BANNER | sed 's/.*/"&"/'
          contains: '"welcome"'
          message: old-value
        - { command: kubectl exec deploy/staging-web -- printenv BANNER, contains: testing, message: staging-affected }
        - command: kubectl get deployment prod-web -o jsonpath='{.spec.template.spec.containers[*].envFrom[*].configMapRef.name}'
          contains: prod-settings
          message: not-generated
        - { command: kubectl kustomize scene/prod, where: { kind: ConfigMap, data.BANNER: welcome }, message: not-generated }
        - { command: kubectl kustomize scene/staging, where: { kind: ConfigMap, data.BANNER: testing }, message: staging-affected }
