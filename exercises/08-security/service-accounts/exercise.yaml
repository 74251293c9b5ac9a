id: security/service-accounts
level: fix
minutes: 15
world: { nodes: 2, seed: 40 }
scene:
  apply: [scene/factory.yaml]
  holds:
    - { can: delete pods, as: "system:serviceaccount:default:default" }
    - { typed: kubectl logs deploy/counter --tail=1, shows: 2 robots at work }
tasks:
  counter:
    mode: eventually
    within: 15
    weight: 3
    check:
      all:
        - object: { resource: deployments.apps, name: counter }
          where: { spec.template.spec.serviceAccountName: counter }
          says: nobody-special
        - { typed: kubectl logs deploy/counter --tail=1, shows: robots at work, says: cannot-count }
        - { can: delete pods, as: "system:serviceaccount:default:counter", not: true, says: more-than-counting }
        - { can: list secrets, as: "system:serviceaccount:default:counter", not: true, says: more-than-counting }
  default:
    mode: level
    weight: 2
    check:
      all:
        - { can: list pods, as: "system:serviceaccount:default:default", not: true, says: everybody-may }
        - { can: delete pods, as: "system:serviceaccount:default:default", not: true, says: everybody-may }
  sweeper:
    mode: eventually
    within: 15
    check:
      typed: kubectl exec deploy/sweeper -- ls /var/run/secrets/kubernetes.io
      shows: No such file
      says: needless-key
  inspector:
    mode: level
    needs: [counter]
    check:
      all:
        - { typed: kubectl auth whoami --token=$(cat inspector.txt), shows: "system:serviceaccount:default:counter", says: no-pass }
        - typed: cut -d. -f2 inspector.txt | base64 -d 2>/dev/null | jq '"valid for \(.exp - .iat)"'
          shows: valid for 600
          says: too-long
