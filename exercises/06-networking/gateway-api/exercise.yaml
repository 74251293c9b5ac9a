id: networking/gateway-api
level: fix
minutes: 25
world: { nodes: 2, seed: 33, addOns: [gateway-api, gateway-controller] }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/infra.yaml, scene/api.yaml]
  files: [scene/grant.yaml]
  verify:
    - object: { resource: gateways.gateway.networking.k8s.io, namespace: infra, name: public }
      where: { "status.conditions[1].status": "True" }
protect: true
tasks:
  attach-route:
    keep:
      - { object: { resource: httproutes.gateway.networking.k8s.io, namespace: sandbox, name: catch-all }, paths: [spec] }
      - { object: { resource: namespaces, name: sandbox }, paths: [metadata.labels] }
    mode: level
    weight: 2
    check:
      all:
        - command: >-
            ADDRESS=$(kubectl get gateway public -n infra -o jsonpath='{.status.addresses[0].value}');
            curl -sS -f -H 'Host: api.apps.example' http://$ADDRESS/
          contains: api version
          message: route-not-served
        - object: { resource: httproutes.gateway.networking.k8s.io, namespace: sandbox, name: catch-all }
          where: { "status.parents[0].conditions[type=Accepted].status": "False" }
          message: other-route-accepted
        - object: { resource: httproutes.gateway.networking.k8s.io, namespace: default, name: api }
          where: { "status.parents[*].conditions[type=Accepted].status": "True" }
  pay:
    keep:
      - { object: { resource: deployments.apps, namespace: payments, name: payments-api }, paths: ["spec.template.spec.containers[0].args"], replaceable: true }
      - { object: { resource: services, namespace: payments, name: payments-api }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    check:
      all:
        - command: >-
            ADDRESS=$(kubectl get gateway public -n infra -o jsonpath='{.status.addresses[0].value}');
            curl -sS -H 'Host: api.apps.example' http://$ADDRESS/pay
          contains: payment accepted
          message: pay-not-served
        # Without the Service, the request must fail. Otherwise a copy of the application answers it.
        - command: >-
            ADDRESS=$(kubectl get gateway public -n infra -o jsonpath='{.status.addresses[0].value}');
            kubectl delete service payments-api -n payments; sleep 2;
            curl -sS -H 'Host: api.apps.example' http://$ADDRESS/pay
          contains: payment accepted
          not: true
          message: other-backend
  header-rule:
    keep:
      - { object: { resource: deployments.apps, namespace: default, name: api-v2 }, paths: ["spec.template.spec.containers[0].args"], replaceable: true }
      - { object: { resource: services, namespace: default, name: api-v2 }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    needs: [attach-route]
    check:
      command: >-
        ADDRESS=$(kubectl get gateway public -n infra -o jsonpath='{.status.addresses[0].value}');
        for i in $(seq 12); do curl -s -H 'Host: api.apps.example' -H 'X-Canary: always' http://$ADDRESS/; done | grep -c version-2
      contains: "12"
      wholeNumbers: true
      message: header-not-routed
  equal-split:
    keep:
      - { object: { resource: deployments.apps, namespace: default, name: api-v1 }, paths: ["spec.template.spec.containers[0].args"], replaceable: true }
      - { object: { resource: services, namespace: default, name: api-v1 }, paths: [spec.selector], replaceable: true }
    mode: level
    weight: 2
    needs: [attach-route]
    check:
      all:
        - command: >-
            ADDRESS=$(kubectl get gateway public -n infra -o jsonpath='{.status.addresses[0].value}');
            NEW=$(for i in $(seq 60); do curl -s -H 'Host: api.apps.example' http://$ADDRESS/; done | grep -c version-2);
            [ $NEW -gt 14 ] && [ $NEW -lt 46 ] && echo half; echo $NEW
          contains: half
          message: uneven-split
        # A sample cannot tell 50:50 from 60:40, so compare the weights.
        - command: >-
            kubectl get httproutes -o json | jq '.items[].spec.rules[] | [.backendRefs[]? | select(.weight != 0)]
            | group_by(.name) | map(.[0].name) == ["api-v1", "api-v2"] and (map(map(.weight // 1) | add) | unique | length) == 1'
          contains: "true"
          message: unequal-weights
        - { routes: { name: api-v1, namespace: default }, to: { labels: { app: api-v1 } }, port: 80, targetPort: 5678 }
