id: scheduling/where-pods-may-go
level: fix
minutes: 20
world: { nodes: 3, seed: 11 }
scene:
  apply: [scene/museum.yaml]
  verify:
    - { count: { resource: pods, labels: { app: paintings } }, where: { status.phase: Pending }, min: 2 }
    - { count: { resource: pods, labels: { app: dinosaur } }, where: { status.phase: Pending }, min: 1 }
protect: true
tasks:
  paintings:
    mode: eventually
    within: 60
    weight: 2
    keep:
      - { object: { resource: deployments.apps, name: paintings }, paths: [spec.template.spec.nodeSelector], replaceable: true, message: too-bright }
    check:
      all:
        - object: { resource: deployments.apps, name: paintings }
          where: { spec.template.spec.nodeSelector.light: dim }
          message: too-bright
        - { object: { resource: nodes, name: node-2 }, where: { metadata.labels.light: dim }, message: still-waiting }
        - object: { resource: deployments.apps, name: paintings }
          where: { status.readyReplicas: 2 }
          message: still-waiting
        - { count: { resource: nodes, labels: { kubernetes.io/os: linux } }, where: { metadata.labels.light: dim }, max: 1, message: other-nodes }
  dinosaur:
    mode: eventually
    within: 60
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: dinosaur }
          where: { "spec.template.spec.containers[0].resources.requests.cpu": 400m }
          message: too-large
        - object: { resource: deployments.apps, name: dinosaur }
          where: { status.readyReplicas: 1 }
          message: too-large
  vault:
    mode: level
    weight: 1
    check:
      object: { resource: nodes, name: node-3 }
      where: { "spec.taints[key=guards].effect": NoSchedule, "spec.taints[key=guards].value": only }
      message: vault-open
  guard:
    mode: eventually
    within: 60
    weight: 2
    needs: [vault]
    check:
      all:
        - object: { resource: pods, name: guard }
          where: { spec.nodeName: node-3, status.phase: Running }
          message: guard-elsewhere
        - any:
            - { object: { resource: pods, name: guard }, where: { "spec.tolerations[key=guards].value": only } }
            - { object: { resource: pods, name: guard }, where: { "spec.tolerations[key=guards].operator": Exists } }
            - object: { resource: pods, name: guard }
              where: { "spec.tolerations[operator=Exists]": present, "spec.tolerations[operator=Exists].key": absent }
          message: no-toleration
        - any:
            - { object: { resource: pods, name: guard }, where: { "spec.tolerations[key=guards].effect": absent } }
            - { object: { resource: pods, name: guard }, where: { "spec.tolerations[effect=NoSchedule]": present } }
          message: no-toleration
        - { container: { resource: pods, name: guard }, image: "nginx:1.27" }
