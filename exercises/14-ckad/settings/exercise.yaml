id: ckad/settings
level: exam
minutes: 8
exam: { domain: environment, points: 7, lesson: configuration/configmaps-and-secrets }
world: { nodes: 1, seed: 13 }
scene:
  files: [scene/recipe.txt]
  apply: [scene/bakery.yaml]
protect: true
tasks:
  recipe:
    mode: level
    weight: 2
    check:
      all:
        - object: { resource: configmaps, namespace: bakery, name: recipe }
          where: { 'data["recipe.txt"]': "500 g flour*10 g salt*and patience*" }
        - { command: kubectl exec -n bakery deploy/oven -- cat /etc/bakery/recipe.txt, contains: and patience, message: no-recipe }
        - command: kubectl get deployment oven -n bakery -o json | jq -c '[.spec.template.spec.volumes[]? | ., .projected.sources[]? | .configMap.name]'
          contains: '"recipe"'
          message: no-recipe
  yeast:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: secrets, namespace: bakery, name: secrets }, where: { data.yeast: present } }
        - command: echo "=$(kubectl get secret secrets -n bakery -o jsonpath='{.data.yeast}' | base64 -d | tr '\n' +)="
          contains: =grandma's, since 1931=
          message: other-value
        - { command: 'echo "YEAST=$(kubectl exec -n bakery deploy/oven -- printenv YEAST);"', contains: "YEAST=grandma's, since 1931;", message: no-yeast }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where:
            "spec.template.spec.containers[name=baker].env[name=YEAST].valueFrom.secretKeyRef.name": secrets
            "spec.template.spec.containers[name=baker].env[name=YEAST].valueFrom.secretKeyRef.key": yeast
          message: told-to-everybody
  careful:
    mode: level
    weight: 3
    check:
      all:
        - { object: { resource: deployments.apps, namespace: bakery, name: oven }, where: { status.readyReplicas: ">=1", status.unavailableReplicas: absent } }
        - { command: 'echo "uid=$(kubectl exec -n bakery deploy/oven -- id -u);"', contains: uid=1000;, message: is-root }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where: { "spec.template.spec.containers[name=baker].securityContext.readOnlyRootFilesystem": true }
          message: writes-anywhere
        - { command: kubectl exec -n bakery deploy/oven -- touch /tmp/test && echo succeeded, contains: succeeded, message: no-table }
        - object: { resource: deployments.apps, namespace: bakery, name: oven }
          where:
            "spec.template.spec.containers[name=baker].securityContext.allowPrivilegeEscalation": false
            "spec.template.spec.containers[name=baker].securityContext.capabilities.add[0]": absent
          message: too-many-rights
        - command: kubectl get deployment oven -n bakery -o jsonpath='{.spec.template.spec.containers[0].securityContext.capabilities.drop}' | tr a-z A-Z
          contains: '"ALL"'
          message: too-many-rights
