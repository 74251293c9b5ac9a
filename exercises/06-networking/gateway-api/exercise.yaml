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
    keep:
      - { object: { resource: httproutes.gateway.networking.k8s.io, namespace: alley, name: pickpocket }, paths: [spec] }
    mode: level
    weight: 2
    check:
      all:
        - command: >-
            ADDRESS=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
            curl -sS -f -H 'Host: bakery.market.example' http://$ADDRESS/
          contains: bread
          message: route-not-served
        - object: { resource: httproutes.gateway.networking.k8s.io, namespace: alley, name: pickpocket }
          where: { "status.parents[0].conditions[0].status": "False" }
          message: other-route-accepted
  pay:
    mode: level
    weight: 2
    check:
      command: >-
        ADDRESS=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
        curl -sS -H 'Host: bakery.market.example' http://$ADDRESS/pay
      contains: thank you
      message: pay-not-served
  regulars:
    mode: level
    weight: 2
    needs: [let-in]
    check:
      command: >-
        ADDRESS=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
        for i in $(seq 12); do curl -s -H 'Host: bakery.market.example' -H 'Taste: new' http://$ADDRESS/; done | grep -c walnuts
      contains: "12"
      message: header-not-routed
  half:
    mode: level
    weight: 2
    needs: [let-in]
    check:
      command: >-
        DOOR=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
        NEW=$(for i in $(seq 60); do curl -s -H 'Host: bakery.market.example' http://$DOOR/; done | grep -c walnuts);
        [ $NEW -gt 17 ] && [ $NEW -lt 43 ] && echo half; echo $NEW
      contains: half
      message: uneven-split
