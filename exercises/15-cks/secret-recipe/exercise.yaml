id: cks/secret-recipe
level: exam
minutes: 6
exam: { domain: microservices, points: 6, lesson: configuration/configmaps-and-secrets }
world: { nodes: 1, seed: 8 }
scene:
  apply: [scene/kitchen.yaml]
protect: true
tasks:
  quiet:
    mode: eventually
    within: 10
    weight: 2
    keep:
      - { object: { resource: secrets, name: recipe }, paths: [data] }
    check:
      all:
        - object: { resource: deployments.apps, name: kitchen }
          where: { status.replicas: 1, status.updatedReplicas: 1, status.readyReplicas: 1 }
          message: not-ready
        - { command: kubectl exec deploy/kitchen -- env, contains: nutmeg, not: true, message: told-everybody }
  file:
    mode: eventually
    within: 10
    weight: 2
    check:
      all:
        - object: { resource: deployments.apps, name: kitchen }
          where: { status.replicas: 1, status.updatedReplicas: 1, status.readyReplicas: 1 }
          message: not-ready
        - { command: kubectl exec deploy/kitchen -- cat /etc/recipe/spice, contains: nutmeg, message: no-recipe }
        - command: kubectl get deployment kitchen -o json | jq '.spec.template.spec.volumes[]? | .secret.secretName, .projected.sources[]?.secret.name'
          contains: '"recipe"'
          message: not-from-secret
        - { command: kubectl exec deploy/kitchen -- ls -lL /etc/recipe/spice, contains: "-r--------", message: open-book }
