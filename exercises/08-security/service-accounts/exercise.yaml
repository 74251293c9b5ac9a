id: security/service-accounts
level: fix
minutes: 15
world: { nodes: 2, seed: 40 }
scene:
  apply: [scene/factory.yaml]
  verify:
    - { can: delete pods, as: "system:serviceaccount:default:default" }
    - { command: kubectl logs deploy/counter --tail=1, contains: 2 robots at work }
protect: true
tasks:
  counter:
    keep:
      - { object: { resource: deployments.apps, name: counter }, paths: ["spec.replicas", "spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command"], replaceable: true }
    mode: eventually
    within: 15
    weight: 3
    check:
      all:
        - object: { resource: deployments.apps, name: counter }
          where: { spec.template.spec.serviceAccountName: counter }
          message: wrong-account
        - { command: kubectl logs deploy/counter --tail=1, contains: robots at work, message: cannot-list }
        - permissions: { serviceAccount: default/counter }
          atLeast: [{ verbs: [list], resources: [pods] }]
          atMost: [{ clusterRole: view }]
  default:
    mode: level
    weight: 2
    check: { permissions: { serviceAccount: default/default }, exactly: [] }
  sweeper:
    keep:
      - { object: { resource: deployments.apps, name: sweeper }, paths: ["spec.replicas", "spec.template.spec.containers[0].image", "spec.template.spec.containers[0].command"], replaceable: true }
    mode: eventually
    within: 15
    check:
      command: kubectl exec deploy/sweeper -- ls /var/run/secrets/kubernetes.io
      contains: No such file
      message: token-mounted
  inspector:
    mode: level
    needs: [counter]
    check:
      all:
        - { command: "kubectl auth whoami --token=$(cat inspector.txt) -o json | jq -c '.status.userInfo | {username}'", contains: '"system:serviceaccount:default:counter"', message: invalid-token }
        - command: cut -d. -f2 inspector.txt | tr _- /+ | jq -Rr '@base64d | fromjson | "exp - iat = \(.exp - .iat)s"'
          contains: = 600s
          message: wrong-lifetime
