id: ckad/network-policy
level: exam
minutes: 6
exam: { domain: networking, points: 7, lesson: networking/network-policies }
world: { nodes: 1, seed: 14, addOns: [kube-network-policies] }
scene:
  apply: [scene/castle.yaml, scene/people.yaml]
protect: true
tasks:
  ways:
    keep:
      - { object: { resource: services, namespace: castle, labels: {} }, paths: [spec.selector, spec.ports], replaceable: true }
    mode: level
    weight: 4
    check:
      all:
        - { reach: "kitchen:80", from: { namespace: castle, name: cook } }
        - { reach: "chest:80", from: { namespace: castle, name: kitchen } }
        - { routes: { namespace: castle, name: kitchen }, to: { name: kitchen } }
        - { routes: { namespace: castle, name: chest }, to: { name: chest } }
        - any:
            - { object: { resource: pods, namespace: castle, name: cook }, where: { metadata.labels.apron: "yes" } }
            - { object: { resource: pods, namespace: castle, name: cook }, where: { metadata.labels.room: kitchen } }
          message: pods-unchanged
  walls:
    mode: level
    weight: 2
    check:
      all:
        - any:
            - { reach: "kitchen:80", from: { namespace: castle, name: cook } }
            - { reach: "chest:80", from: { namespace: castle, name: kitchen } }
          message: nothing-attempted
        - { reach: "chest:80", from: { namespace: castle, name: cook }, not: true }
        - { reach: "kitchen:80", from: { namespace: castle, name: chest }, not: true }
        - { reach: "kitchen:80", from: { namespace: castle, name: jester }, not: true }
        - { reach: "chest:80", from: { namespace: castle, name: jester }, not: true }
  rules:
    keep:
      - { object: { resource: networkpolicies.networking.k8s.io, namespace: castle, labels: {} }, paths: [spec], message: other-rules }
    mode: level
    check:
      all:
        - any:
            - { reach: "kitchen:80", from: { namespace: castle, name: cook } }
            - { reach: "chest:80", from: { namespace: castle, name: kitchen } }
          message: nothing-attempted
        - count: { resource: networkpolicies.networking.k8s.io, namespace: castle, labels: {} }
          max: 3
          message: other-rules
