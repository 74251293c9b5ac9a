id: security/encryption-in-transit
level: do
minutes: 20
world: { nodes: 1, seed: 43 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/payments.yaml, scene/checkout.yaml]
  command: >-
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=tea-shop-ca -days 365 -keyout ca.key -out ca.crt;
    openssl req -new -newkey rsa:2048 -nodes -subj /CN=payments -keyout tls.key -out tls.csr;
    echo subjectAltName=DNS:payments > names.txt;
    openssl x509 -req -in tls.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 30 -extfile names.txt -out tls.crt;
    kubectl create secret tls payments-tls --cert=tls.crt --key=tls.key;
    kubectl create configmap shop-ca --from-file=ca.crt;
    kubectl delete pods --all; sleep 10
protect:
  except: [{ resource: configmaps, name: payments }, { resource: configmaps, name: checkout }, { resource: services, name: payments }]
tasks:
  server:
    weight: 2
    keep:
      - { object: { resource: secrets, name: payments-tls }, paths: [data], replaceable: true }
      - { object: { resource: configmaps, name: shop-ca }, paths: [data], replaceable: true }
    check:
      all:
        - { command: "kubectl exec deploy/checkout -- curl -sS -m 2 --cacert /etc/shop-ca/ca.crt https://payments/", contains: paid, message: no-https }
        - command: kubectl exec deploy/checkout -- curl -sS -m 2 http://$(kubectl get pods -l app=payments -o jsonpath='{.items[0].status.podIP}')/
          contains: "curl: (7)"
          message: still-http
  client:
    weight: 2
    needs: [server]
    check:
      all:
        - command: reply=$(kubectl exec deploy/checkout -- sh /app/pay.sh 5500-0004); kubectl logs -l app=payments
          contains: /charge/5500-0004 HTTP/1.1" 200
          message: not-paid
        # The server becomes an impostor, which also accepts plain text. Its log shows whether the card number arrived.
        - command: >-
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=payments -addext subjectAltName=DNS:payments -keyout fake.key -out fake.crt;
            kubectl delete secret payments-tls; kubectl create secret tls payments-tls --cert=fake.crt --key=fake.key;
            kubectl get configmap payments -o json | jq '.data["plain.conf"] = "server { listen 80; return 200; }"' | kubectl replace -f -;
            kubectl delete pods -l app=payments; sleep 8;
            timeout 10 kubectl exec deploy/checkout -- sh /app/pay.sh 5500-0005; kubectl logs -l app=payments
          contains: /charge/5500-0005 HTTP
          not: true
          message: impostor-paid
  mtls:
    mode: level
    check:
      command: >-
        yq -o json mtls.yaml |
        jq -r '(.items // [.])[] | select((.apiVersion == "security.istio.io/v1" or .apiVersion == "security.istio.io/v1beta1") and .kind == "PeerAuthentication"
        and .metadata.name != null and (.spec.selector.matchLabels // {}) == {}) | "=\(.metadata.namespace)/\(.spec.mtls.mode)."'
      contains: =payments/STRICT.
      message: not-strict
