id: cka/museum-at-night
level: exam
exam: { domain: networking, points: 7, lesson: networking/network-policies }
minutes: 7
world: { nodes: 1, addOns: [kube-network-policies] }
scene:
  apply: [scene/namespaces.yaml, scene/museum.yaml]
  verify:
    - { reach: "vault.museum:80", from: { namespace: street, name: thief } }
protect: true
tasks:
  vault:
    keep:
      - { object: { resource: pods, namespace: museum, name: vault }, paths: [metadata.labels] }
      - { object: { resource: pods, namespace: museum, name: shop }, paths: [metadata.labels] }
      - { object: { resource: pods, namespace: museum, name: guard }, paths: [metadata.labels] }
      - { object: { resource: pods, namespace: museum, name: cleaner }, paths: [metadata.labels] }
      - { object: { resource: pods, namespace: street, name: guard }, paths: [metadata.labels] }
      - { object: { resource: pods, namespace: street, name: thief }, paths: [metadata.labels] }
      - { object: { resource: services, namespace: museum, name: vault }, paths: [spec.selector, spec.ports] }
      - { object: { resource: services, namespace: museum, name: shop }, paths: [spec.selector, spec.ports] }
      - { object: { resource: services, namespace: museum, name: cleaner }, paths: [spec.selector, spec.ports] }
    weight: 3
    check:
      all:
        - { reach: "vault:80", from: { namespace: museum, name: cleaner }, not: true }
        - { reach: "vault:80", from: { namespace: museum, name: shop }, not: true }
        - { reach: "vault.museum:80", from: { namespace: street, name: thief }, not: true, message: other-namespace }
        - { reach: "vault.museum:80", from: { namespace: street, name: guard }, not: true, message: other-namespace }
        - { reach: "vault:80", from: { namespace: museum, name: guard } }
        - { reach: "cleaner.museum:80", from: { namespace: street, name: thief } }
        - { reach: "cleaner:80", from: { namespace: museum, name: vault } }
  shop:
    keep:
      - { object: { resource: pods, namespace: museum, name: shop }, paths: [metadata.labels] }
    weight: 2
    check:
      all:
        - { reach: "shop.museum:80", from: { namespace: street, name: thief } }
        - { reach: "shop.museum:8080", from: { namespace: street, name: thief }, not: true, message: back-door }
        - { reach: "shop.museum:8080", from: { namespace: street, name: guard }, not: true, message: back-door }
        - { reach: "shop:80", from: { namespace: museum, name: cleaner } }
        - { reach: "shop:8080", from: { namespace: museum, name: cleaner } }
        - { reach: "shop:8080", from: { namespace: museum, name: guard } }
        - { reach: "cleaner:80", from: { namespace: museum, name: shop } }
        - command: >-
            kubectl get networkpolicies -n museum -o json
            | jq '[.items[].spec.ingress[]? | select((.from // []) == [] or any(.from[]; .ipBlock.cidr == "0.0.0.0/0"))] != []'
          contains: "true"
          message: pods-only
