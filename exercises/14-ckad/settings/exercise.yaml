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
        - { command: kubectl exec -n bakery deploy/oven -- cat /etc/bakery/recipe.txt, contains: and patience, message: no-recipe }
        - command: kubectl get deployment oven -n bakery -o json | jq -c '[.spec.template.spec.volumes[]? | ., .projected.sources[]? | .configMap.name]'
          contains: '"recipe"'
          message: no-recipe
  yeast:
    mode: level
    weight: 2
    check:
      all:
        - { command: 'echo "YEAST=$(kubectl exec -n bakery deploy/oven -- printenv YEAST);"', contains: "YEAST=grandma's, since 1931;", message: no-yeast }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where:
            "spec.template.spec.containers[0].env[name=YEAST].valueFrom.secretKeyRef.name": secrets
            "spec.template.spec.containers[0].env[name=YEAST].valueFrom.secretKeyRef.key": yeast
          message: told-to-everybody
  careful:
    mode: level
    weight: 3
    check:
      all:
        - { command: 'echo "uid=$(kubectl exec -n bakery deploy/oven -- id -u);"', contains: uid=1000;, message: is-root }
        - { command: kubectl exec -n bakery deploy/oven -- touch /flour, contains: Read-only file system, message: writes-anywhere }
        - { command: kubectl exec -n bakery deploy/oven -- touch /tmp/test && echo succeeded, contains: succeeded, message: no-table }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where:
            "spec.template.spec.containers[0].securityContext.allowPrivilegeEscalation": false
            "spec.template.spec.containers[0].securityContext.capabilities.add[0]": absent
          message: too-many-rights
        - command: kubectl get deployment oven -n bakery -o jsonpath='{.spec.template.spec.containers[0].securityContext.capabilities.drop}'
          contains: '"ALL"'
          message: too-many-rights
