id: troubleshooting/broken-paths
level: fix
minutes: 30
world: { nodes: 2, seed: 57, addOns: [ingress-controller, kube-network-policies] }
scene:
  apply: [scene/zoo.yaml]
  holds:
    - { typed: kubectl exec visitor -- wget -qO- http://otters, shows: otters play }
tasks:
  penguins:
    mode: level
    weight: 2
    check: { visit: "http://zoo.example/penguins", shows: penguins waddle }
  giraffes:
    mode: level
    weight: 2
    check:
      all:
        - typed: kubectl exec visitor -- sh -c 'for i in $(seq 8); do wget -T 1 -qO- http://giraffes; done'
          shows: giraffes chew
          says: nobody-chews
        - absent: { resource: endpointslices.discovery.k8s.io, labels: { kubernetes.io/service-name: giraffes } }
          where: { "endpoints[0].addresses[0]": 10.244.1.99 }
          says: every-other
        - { visit: "http://zoo.example/giraffes", shows: giraffes chew }
  keeper:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "kitchen:80", from: { name: keeper } }
        - { reach: "kitchen:80", from: { name: visitor }, not: true, says: visitors-eat }
  vet:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "pharmacy:80", from: { name: vet } }
        - { reach: "otters:80", from: { name: vet }, not: true, says: vet-strolls }
