id: security/service-accounts
level: fix
minutes: 15
world: { nodes: 2, seed: 40 }
scene:
  apply: [scene/factory.yaml]
  verify:
    - { can: delete pods, as: "system:serviceaccount:default:default" }
    - { command: kubectl logs deploy/counter --tail=1, contains: 2 robots at work }
tasks:
  counter:
    mode: eventually
    within: 15
    weight: 3
    check:
      all:
        - object: { resource: deployments.apps, name: counter }
          where: { spec.template.spec.serviceAccountName: counter }
          message: wrong-account
        - { command: kubectl logs deploy/counter --tail=1, contains: robots at work, message: cannot-list }
        - { can: delete pods, as: "system:serviceaccount:default:counter", not: true, message: too-permissive }
        - { can: list secrets, as: "system:serviceaccount:default:counter", not: true, message: too-permissive }
        - { can: get secrets, as: "system:serviceaccount:default:counter", not: true, message: too-permissive }
        - { can: create pods, as: "system:serviceaccount:default:counter", not: true, message: too-permissive }
  default:
    mode: level
    weight: 2
    check:
      all:
        - { can: get secrets, as: "system:serviceaccount:default:default", not: true, message: default-has-access }
        - { can: list pods, as: "system:serviceaccount:default:default", not: true, message: default-has-access }
        - { can: delete pods, as: "system:serviceaccount:default:default", not: true, message: default-has-access }
  sweeper:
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
        - { command: kubectl auth whoami --token=$(cat inspector.txt), contains: "system:serviceaccount:default:counter", message: invalid-token }
        - command: cut -d. -f2 inspector.txt | base64 -d 2>/dev/null | jq '"valid for \(.exp - .iat) seconds"'
          contains: valid for 600 seconds
          message: wrong-lifetime
