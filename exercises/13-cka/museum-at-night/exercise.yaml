id: cka/museum-at-night
level: exam
exam: { domain: networking, points: 7, lesson: networking/network-policies }
minutes: 7
world: { nodes: 1, addOns: [kube-network-policies] }
scene:
  apply: [scene/namespaces.yaml, scene/museum.yaml]
  verify:
    - { reach: "vault.museum:80", from: { namespace: street, name: thief } }
tasks:
  vault:
    weight: 3
    check:
      all:
        - { reach: "vault:80", from: { namespace: museum, name: cleaner }, not: true }
        - { reach: "vault.museum:80", from: { namespace: street, name: thief }, not: true }
        - { reach: "vault.museum:80", from: { namespace: street, name: guard }, not: true }
        - { reach: "vault:80", from: { namespace: museum, name: guard } }
  shop:
    weight: 2
    needs: [vault]
    check:
      all:
        - { reach: "shop.museum:80", from: { namespace: street, name: thief } }
        - { reach: "shop.museum:8080", from: { namespace: street, name: thief }, not: true, message: back-door }
        - { reach: "shop:8080", from: { namespace: museum, name: cleaner } }
