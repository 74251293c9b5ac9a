id: ckad/network-policy
level: exam
minutes: 6
exam: { domain: networking, points: 7, lesson: networking/network-policies }
world: { nodes: 1, seed: 14, addOns: [kube-network-policies] }
scene:
  apply: [scene/castle.yaml, scene/people.yaml]
tasks:
  ways:
    mode: level
    weight: 4
    check:
      all:
        - { reach: "kitchen:80", from: { namespace: castle, name: cook } }
        - { reach: "chest:80", from: { namespace: castle, name: kitchen } }
  walls:
    mode: level
    weight: 2
    needs: [ways]
    check:
      all:
        - { reach: "chest:80", from: { namespace: castle, name: cook }, not: true }
        - { reach: "kitchen:80", from: { namespace: castle, name: jester }, not: true }
        - { reach: "chest:80", from: { namespace: castle, name: jester }, not: true }
  rules:
    mode: level
    needs: [ways]
    check:
      all:
        - { command: "kubectl get networkpolicies -n castle -o jsonpath='{.items[*].metadata.generation}'", contains: 1 1 1, message: other-rules }
        - { command: kubectl get networkpolicies -n castle --no-headers | wc -l, contains: "3", message: other-rules }
