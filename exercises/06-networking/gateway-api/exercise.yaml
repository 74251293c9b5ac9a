id: networking/gateway-api
level: fix
minutes: 25
world: { nodes: 2, seed: 33, addOns: [gateway-api, gateway-controller] }
scene:
  apply: [scene/hall.yaml, scene/stall.yaml]
  verify:
    - object: { resource: gateways.gateway.networking.k8s.io, namespace: hall, name: door }
      where: { "status.conditions[1].status": "True" }
protect: true
tasks:
  let-in:
    keep:
      - { object: { resource: httproutes.gateway.networking.k8s.io, namespace: alley, name: pickpocket }, paths: [spec] }
      - { object: { resource: namespaces, name: alley }, paths: [metadata.labels] }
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
          where: { "status.parents[0].conditions[type=Accepted].status": "False" }
          message: other-route-accepted
        - object: { resource: httproutes.gateway.networking.k8s.io, namespace: bakery, name: stall }
          where: { "status.parents[0].conditions[type=Accepted].status": "True" }
  pay:
    keep:
      - { object: { resource: deployments.apps, namespace: bank, name: till }, paths: [spec.template] }
      - { object: { resource: services, namespace: bank, name: till }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - command: >-
            ADDRESS=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
            curl -sS -H 'Host: bakery.market.example' http://$ADDRESS/pay
          contains: thank you
          message: pay-not-served
        # Without the Service, the request must fail. Otherwise a copy of the application answers it.
        - command: >-
            ADDRESS=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
            kubectl delete service till -n bank; sleep 2;
            curl -sS -H 'Host: bakery.market.example' http://$ADDRESS/pay
          contains: thank you
          not: true
          message: other-backend
  regulars:
    keep:
      - { object: { resource: deployments.apps, namespace: bakery, name: new-bread }, paths: [spec.template] }
      - { object: { resource: services, namespace: bakery, name: new-bread }, paths: [spec.selector], replaceable: true }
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
    keep:
      - { object: { resource: deployments.apps, namespace: bakery, name: bread }, paths: [spec.template] }
      - { object: { resource: services, namespace: bakery, name: bread }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    needs: [let-in]
    check:
      all:
        - command: >-
            ADDRESS=$(kubectl get gateway door -n hall -o jsonpath='{.status.addresses[0].value}');
            NEW=$(for i in $(seq 60); do curl -s -H 'Host: bakery.market.example' http://$ADDRESS/; done | grep -c walnuts);
            [ $NEW -gt 14 ] && [ $NEW -lt 46 ] && echo half; echo $NEW
          contains: half
          message: uneven-split
        # A sample cannot tell 50:50 from 60:40, so compare the weights.
        - command: >-
            kubectl get httproutes -n bakery -o json | jq '.items[].spec.rules[] | [.backendRefs[]? | select(.weight != 0)]
            | (map(.name) | sort) == ["bread", "new-bread"] and (map(.weight // 1) | unique | length) == 1'
          contains: "true"
          message: unequal-weights
        - { routes: { name: bread, namespace: bakery }, to: { labels: { app: bread } }, port: 80, targetPort: 5678 }
