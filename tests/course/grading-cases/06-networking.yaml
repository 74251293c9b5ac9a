calico:
  - title: an accepting rule and an extra label
    task: restore-route
    run: |
      ssh node-2 iptables -I INPUT -p tcp -j ACCEPT
      kubectl label pod db seen=yes
flannel:
  - title: a new flanneld publishes its node again
    task: repair-node-4
    run: curl -sL https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml | kubectl apply -f -
  - title: extra label
    task: repair-node-3
    run: |
      kubectl annotate node node-3 flannel.alpha.coreos.com/public-ip=172.18.0.5 --overwrite
      kubectl label pod db seen=yes
  - title: the amount in bytes
    task: mtu
    run: |
      answer mtu '1,450 bytes'
gateway-api:
  - title: a restarted backend
    task: header-rule
    run: |
      kubectl label namespace default gateway-access=granted
      kubectl apply -f - <<END
      apiVersion: gateway.networking.k8s.io/v1
      kind: ReferenceGrant
      metadata: { name: shop-routes, namespace: payments }
      spec:
        from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default }]
        to: [{ group: "", kind: Service, name: payments-api }]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: { name: api, namespace: default }
      spec:
        parentRefs: [{ name: public, namespace: infra }]
        hostnames: [api.apps.example]
        rules:
          - matches: [{ path: { value: /pay } }]
            backendRefs: [{ name: payments-api, namespace: payments, port: 80 }]
          - matches: [{ headers: [{ name: x-canary, value: always }] }]
            backendRefs: [{ name: api-v2, port: 80 }]
          - backendRefs: [{ name: api-v1, port: 80, weight: 50 }, { name: api-v2, port: 80, weight: 50 }]
      END
      kubectl rollout restart deployment api-v2
  - title: three refs
    task: equal-split
    run: |
      kubectl label namespace default gateway-access=granted
      kubectl apply -f - <<END
      apiVersion: gateway.networking.k8s.io/v1
      kind: ReferenceGrant
      metadata: { name: shop-routes, namespace: payments }
      spec:
        from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default }]
        to: [{ group: "", kind: Service, name: payments-api }]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: { name: api, namespace: default }
      spec:
        parentRefs: [{ name: public, namespace: infra }]
        hostnames: [api.apps.example]
        rules:
          - matches: [{ path: { value: /pay } }]
            backendRefs: [{ name: payments-api, namespace: payments, port: 80 }]
          - matches: [{ headers: [{ name: X-Canary, value: always }] }]
            backendRefs: [{ name: api-v2, port: 80 }]
          - backendRefs: [{ name: api-v1, port: 80, weight: 1 }, { name: api-v2, port: 80, weight: 2 }, { name: api-v1, port: 80 }]
      END
ingress:
  - title: a restarted backend
    task: other-paths
    solution: {}
    run: |
      kubectl rollout restart deployment orders
      kubectl set resources deployment web --requests=cpu=10m
  - title: a restarted backend
    task: orders
    solution: {}
    run: |
      kubectl rollout restart deployment orders
      kubectl set resources deployment web --requests=cpu=10m
network-policies:
  - title: extra label
    task: db
    run: |
      kubectl apply -f add-ons/kube-network-policies.yaml
      kubectl apply -f - <<END
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: db }
      spec:
        podSelector: { matchExpressions: [{ key: app, operator: In, values: [db] }] }
        ingress:
        - from:
          - podSelector: { matchLabels: { app: web } }
          - podSelector: { matchLabels: { app: backup } }
            namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ops } }
          ports: [{ port: 3306 }]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: web }
      spec:
        podSelector: { matchLabels: { app: web } }
        policyTypes: [Egress]
        egress:
        - to: [{ podSelector: { matchExpressions: [{ key: app, operator: In, values: [db] }] } }]
          ports: [{ port: 3306 }]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: only-dns }
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
        - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
      END
      kubectl label pod wiki -n ops seen=yes
      kubectl get service db -o yaml | kubectl replace --force -f -
  - title: extra label
    task: backup
    run: |
      kubectl apply -f add-ons/kube-network-policies.yaml
      kubectl apply -f - <<END
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: db }
      spec:
        podSelector: { matchExpressions: [{ key: app, operator: In, values: [db] }] }
        ingress:
        - from:
          - podSelector: { matchLabels: { app: web } }
          - podSelector: { matchLabels: { app: backup } }
            namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ops } }
          ports: [{ port: 3306 }]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: web }
      spec:
        podSelector: { matchLabels: { app: web } }
        policyTypes: [Egress]
        egress:
        - to: [{ podSelector: { matchExpressions: [{ key: app, operator: In, values: [db] }] } }]
          ports: [{ port: 3306 }]
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: only-dns }
      spec:
        podSelector: {}
        policyTypes: [Egress]
        egress:
        - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
          ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
      END
      kubectl label pod wiki -n ops seen=yes
      kubectl get service db -o yaml | kubectl replace --force -f -
pod-network:
  - title: extra label
    task: repair-link
    run: |
      ssh node-1 ip link set $(ssh node-1 ip -br link | grep DOWN | cut -d@ -f1) up
      kubectl label pod db seen=yes
services:
  - title: restart first
    task: fix-shop
    run: |
      kubectl rollout restart deployment web
      kubectl set selector service web app=web
  - title: udp port
    task: second-service
    failsWith: does-not-reach
    run: |
      kubectl expose deployment cart --name=cart-api --port=8080 --target-port=80 --protocol=UDP
  - title: headless
    task: second-service
    failsWith: does-not-reach
    run: |
      kubectl expose deployment cart --name=cart-api --port=8080 --target-port=80 --cluster-ip=None
