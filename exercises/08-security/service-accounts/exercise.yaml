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
          message: nobody-special
        - { command: kubectl logs deploy/counter --tail=1, contains: robots at work, message: cannot-count }
        - { can: delete pods, as: "system:serviceaccount:default:counter", not: true, message: more-than-counting }
        - { can: list secrets, as: "system:serviceaccount:default:counter", not: true, message: more-than-counting }
  default:
    mode: level
    weight: 2
    check:
      all:
        - { can: list pods, as: "system:serviceaccount:default:default", not: true, message: everybody-may }
        - { can: delete pods, as: "system:serviceaccount:default:default", not: true, message: everybody-may }
  sweeper:
    mode: eventually
    within: 15
    check:
      command: kubectl exec deploy/sweeper -- ls /var/run/secrets/kubernetes.io
      contains: No such file
      message: needless-key
  inspector:
    mode: level
    needs: [counter]
    check:
      all:
        - { command: kubectl auth whoami --token=$(cat inspector.txt), contains: "system:serviceaccount:default:counter", message: no-pass }
        - command: cut -d. -f2 inspector.txt | base64 -d 2>/dev/null | jq '"valid for \(.exp - .iat)"'
          contains: valid for 600
          message: too-long
