id: configuration/helm
level: do
minutes: 20
world: { nodes: 2, seed: 21 }
scene:
  apply: [shop/db.yaml, shop/web-service.yaml]
  files:
    - scene/frontend/Chart.yaml
    - scene/frontend/templates/_helpers.tpl
    - scene/frontend/templates/deployment.yaml
    - scene/frontend/values.yaml
    - scene/shop-values.yaml
protect: true
tasks:
  chart:
    mode: level
    weight: 2
    check:
      all:
        - { command: helm template test scene/frontend --set maxAge=7, contains: max-age=7, wholeNumbers: true, message: not-rendered }
        - { command: helm template test scene/frontend --set maxAge=45, where: { "spec.template.spec.containers[*].env[name=CACHE_CONTROL].value": max-age=45 }, message: fixed-value }
  install:
    mode: level
    weight: 2
    needs: [chart]
    check:
      all:
        - { command: helm history shop, contains: deployed, message: not-deployed }
        - { object: { resource: deployments.apps, name: shop }, where: { status.readyReplicas: 2 }, message: too-few }
        - { command: helm get values shop, where: { replicas: "2", maxAge: present }, message: values-missing }
        - { routes: { name: web }, to: { labels: { app: web } } }
  change-value:
    mode: level
    weight: 2
    needs: [install]
    check:
      all:
        - command: >-
            kubectl exec $(kubectl get pods -l release=shop --field-selector=status.phase=Running -o name | head -1) -- printenv CACHE_CONTROL
          contains: max-age=300
          wholeNumbers: true
          message: old-value
        - { command: helm upgrade shop scene/frontend --reuse-values, contains: has been upgraded, message: by-hand }
        - object: { resource: deployments.apps, name: shop }
          where: { "spec.template.spec.containers[*].env[name=CACHE_CONTROL].value": max-age=300 }
  rollback:
    mode: level
    weight: 2
    needs: [change-value]
    check:
      all:
        - count: { resource: replicasets.apps, labels: { release: shop } }
          where: { "spec.template.spec.containers[*].image": wordpress:9.9 }
          min: 1
          message: not-tried
        - object: { resource: deployments.apps, name: shop }
          where: { "spec.template.spec.containers[*].image": wordpress:6.8 }
          message: not-rolled-back
        - { command: helm history shop, contains: Rollback to, message: no-rollback }
