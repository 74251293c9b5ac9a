id: networking/gateway-api
level: fix
minutes: 25
world: { nodes: 2, seed: 33, addOns: [gateway-api, gateway-controller] }
scene:
  apply: [scene/hall.yaml, scene/stall.yaml]
  verify:
    - object: { resource: gateways.gateway.networking.k8s.io, namespace: hall, name: door }
      where: { "status.conditions[1].status": "True" }
tasks:
  let-in:
    mode: level
    weight: 2
    check:
      all:
        - { request: "http://bakery.market.example/", contains: bread }
        - object: { resource: httproutes.gateway.networking.k8s.io, namespace: alley, name: pickpocket }
          where: { "status.parents[0].conditions[0].status": "False" }
          message: stranger-inside
  pay:
    mode: level
    weight: 2
    check: { request: "http://bakery.market.example/pay", contains: thank you }
  regulars:
    mode: level
    weight: 2
    needs: [let-in]
    check: { request: "http://bakery.market.example/", headers: { Taste: new }, contains: walnuts, message: not-for-regulars }
  half:
    mode: level
    weight: 2
    needs: [let-in]
    check:
      command: >-
        DOOR=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
        NEW=$(for i in $(seq 24); do curl -s -H 'Host: bakery.market.example' http://$DOOR/; done | grep -c walnuts);
        [ $NEW -gt 3 ] && [ $NEW -lt 21 ] && echo half; echo $NEW
      contains: half
      message: not-half
