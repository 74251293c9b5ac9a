id: troubleshooting/broken-paths
level: fix
minutes: 30
world: { nodes: 2, seed: 57, addOns: [ingress-controller, kube-network-policies] }
scene:
  apply: [scene/zoo.yaml]
  verify:
    - { command: kubectl exec visitor -- wget -qO- http://otters, contains: otters play }
protect: true
tasks:
  penguins:
    mode: level
    weight: 2
    check: { request: "http://zoo.example/penguins", contains: penguins waddle }
  giraffes:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: pods, name: visitor } }
        - command: kubectl exec visitor -- sh -c 'for i in $(seq 8); do wget -T 1 -qO- http://giraffes; done'
          contains: giraffes chew
          message: giraffes-unreachable
        - { object: { resource: services, name: giraffes }, where: { spec.selector: present }, message: no-selector }
        - absent: { resource: endpointslices.discovery.k8s.io, labels: { kubernetes.io/service-name: giraffes } }
          where: { metadata.ownerReferences: absent, "endpoints[0]": present }
          message: every-other
        - { routes: { name: giraffes }, to: { labels: { app: giraffes } }, port: 80 }
        - { request: "http://zoo.example/giraffes", contains: giraffes chew }
  keeper:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "kitchen:80", from: { name: keeper } }
        - { object: { resource: pods, name: visitor } }
        - { reach: "kitchen:80", from: { name: visitor }, not: true, message: visitors-eat }
        - { reach: "kitchen:80", from: { labels: { app: pharmacy } }, not: true }
  vet:
    mode: level
    weight: 2
    check:
      all:
        - { reach: "pharmacy:80", from: { name: vet } }
        - { routes: { name: otters }, to: { labels: { app: otters } }, port: 80 }
        - { reach: "otters:80", from: { name: vet }, not: true, message: vet-strolls }
