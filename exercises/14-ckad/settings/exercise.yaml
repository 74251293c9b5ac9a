id: ckad/settings
level: exam
minutes: 8
exam: { domain: environment, points: 7 }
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
        - { typed: kubectl logs -n bakery deploy/oven, shows: and patience, says: no-recipe }
  yeast:
    mode: level
    weight: 2
    check:
      all:
        - { typed: kubectl exec -n bakery deploy/oven -- printenv YEAST, shows: "grandma's, since 1931", says: no-yeast }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where: { "spec.template.spec.containers[0].env[name=YEAST].valueFrom.secretKeyRef.name": secrets }
          says: told-to-everybody
  careful:
    mode: level
    weight: 3
    check:
      all:
        - { typed: kubectl exec -n bakery deploy/oven -- id, shows: uid=1000, says: is-root }
        - { typed: kubectl exec -n bakery deploy/oven -- touch /flour, shows: Read-only file system, says: writes-anywhere }
        - { typed: "kubectl exec -n bakery deploy/oven -- sh -c 'echo bread > /tmp/bread; cat /tmp/bread'", shows: bread, says: no-table }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where:
            "spec.template.spec.containers[0].securityContext.allowPrivilegeEscalation": false
            "spec.template.spec.containers[0].securityContext.capabilities.drop[0]": ALL
          says: too-many-rights
