id: cka/new-front-door
level: exam
exam: { domain: networking, points: 7, lesson: networking/gateway-api }
minutes: 8
world: { nodes: 1, addOns: [gateway-api, gateway-controller] }
scene:
  apply: [scene/namespaces.yaml, scene/hotel.yaml]
protect: true
tasks:
  door:
    weight: 2
    check:
      object: { resource: gateways.gateway.networking.k8s.io, namespace: hotel, name: front }
      where:
        spec.gatewayClassName: generic
        "spec.listeners[port=80].protocol": HTTP
        "status.conditions[type=Programmed].status": "True"
      message: no-door
  ways:
    keep:
      - { object: { resource: services, namespace: hotel, name: lobby }, paths: [spec.selector, spec.ports] }
      - { object: { resource: services, namespace: hotel, name: rooms }, paths: [spec.selector, spec.ports] }
      - { object: { resource: services, namespace: hotel, name: kitchen }, paths: [spec.selector, spec.ports] }
      - { object: { resource: pods, namespace: hotel, name: lobby } }
      - { object: { resource: pods, namespace: hotel, name: rooms } }
      - { object: { resource: pods, namespace: hotel, name: kitchen } }
    weight: 3
    check:
      all:
        - { request: "http://hotel.example/", contains: welcome }
        - { request: "http://hotel.example/rooms/7", contains: a room }
        - { request: "http://hotel.example/kitchen", contains: soup }
        - { request: "http://hotel.example/kitchen/knives", contains: welcome, message: too-far-in }
        - { request: "http://hotel.example/rooms", contains: a room }
        - command: >-
            kubectl get httproutes -A -o jsonpath='{.items[*].spec.hostnames}';
            kubectl get gateway front -n hotel -o jsonpath='{.spec.listeners[*].hostname}'
          contains: hotel.example
          message: any-host
  old-door:
    check: { absent: { resource: ingresses.networking.k8s.io, namespace: hotel, name: hotel }, message: two-doors }
