id: ckad/settings
level: exam
minutes: 8
exam: { domain: environment, points: 7, lesson: configuration/configmaps-and-secrets }
world: { nodes: 1, seed: 13 }
scene:
  apply: [scene/bakery.yaml]
tasks:
  recipe:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: configmaps, namespace: bakery, name: recipe }
          where: { 'data["recipe.txt"]': "500 g flour*patience*" }
        - { command: kubectl logs -n bakery deploy/oven, contains: and patience, message: no-recipe }
  yeast:
    mode: level
    weight: 2
    check:
      all:
        - { command: kubectl exec -n bakery deploy/oven -- printenv YEAST, contains: "grandma's, since 1931", message: no-yeast }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where: { "spec.template.spec.containers[0].env[name=YEAST].valueFrom.secretKeyRef.name": secrets }
          message: told-to-everybody
  careful:
    mode: level
    weight: 3
    check:
      all:
        - { command: kubectl exec -n bakery deploy/oven -- id, contains: uid=1000, message: is-root }
        - { command: kubectl exec -n bakery deploy/oven -- touch /flour, contains: Read-only file system, message: writes-anywhere }
        - { command: "kubectl exec -n bakery deploy/oven -- sh -c 'echo bread > /tmp/bread; cat /tmp/bread'", contains: bread, message: no-table }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where:
            "spec.template.spec.containers[0].securityContext.allowPrivilegeEscalation": false
            "spec.template.spec.containers[0].securityContext.capabilities.drop[0]": ALL
          message: too-many-rights
