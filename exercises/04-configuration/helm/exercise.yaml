id: configuration/helm
level: do
minutes: 20
world: { nodes: 2, seed: 21 }
protect: true
tasks:
  chart:
    mode: level
    weight: 2
    check: { command: helm template cafe scene/menu --set coffee=7, contains: Coffee 7, message: no-price }
  station:
    mode: level
    weight: 2
    needs: [chart]
    check:
      all:
        - { command: helm status station, contains: "STATUS: deployed", message: not-open }
        - { object: { resource: deployments.apps, name: station }, where: { status.readyReplicas: 2 }, message: too-few }
        - { command: helm get values station, contains: "replicas: 2", message: values-missing }
        - { command: helm get values station, contains: "coffee:", message: values-missing }
  price:
    mode: level
    weight: 2
    needs: [station]
    check:
      all:
        - command: >-
            kubectl exec $(kubectl get pods -l cafe=station --field-selector=status.phase=Running -o name | head -1) -- printenv MENU
          contains: Coffee 5
          message: old-price
        - { command: helm upgrade station scene/menu --reuse-values, contains: has been upgraded, message: by-hand }
        - object: { resource: deployments.apps, name: station }
          where: { "spec.template.spec.containers[0].env[name=MENU].value": Coffee 5 }
  trial:
    mode: level
    weight: 2
    needs: [price]
    check:
      all:
        - count: { resource: replicasets.apps, labels: { cafe: station } }
          where: { "spec.template.spec.containers[0].image": nginx:9.9 }
          min: 1
          message: not-tried
        - object: { resource: deployments.apps, name: station }
          where: { "spec.template.spec.containers[0].image": nginx:1.27 }
          message: still-there
        - { command: helm history station, contains: Rollback to, message: no-trace }
