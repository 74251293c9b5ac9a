apiVersion: kubefold/v1
kind: Figure
title: { en: "Who gets the card number?", zh-cn: "卡号落到了谁手里？" }
file: payments.yaml
cluster:
  nodes: 1
  setup:
    - openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=tea-shop-ca -days 365 -keyout ca.key -out ca.crt
    - openssl req -new -newkey rsa:2048 -nodes -subj /CN=payments -keyout tls.key -out tls.csr
    - echo subjectAltName=DNS:payments > names.txt
    - openssl x509 -req -in tls.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 30 -extfile names.txt -out tls.crt
    - kubectl create secret tls payments-tls --cert=tls.crt --key=tls.key
    - kubectl create configmap shop-ca --from-file=ca.crt
    - openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=payments -addext subjectAltName=DNS:payments -keyout fake.key -out fake.crt
    - kubectl create secret tls impostor-tls --cert=fake.crt --key=fake.key
warmUp: 10s
clients:
  - name: pay
    label: checkout → https://payments
    command: kubectl exec deploy/checkout -- sh -c 'curl -s $OPTIONS https://payments/charge/4111-1111 || { echo curl error $?; exit 1; }'
    show: response
settings:
  - name: server
    label: { en: "The Service selects", zh-cn: "Service 选中" }
    object: Service/payments
    field: spec.selector.app
    restart: true
    options: [payments, impostor]
  - name: check
    label: { en: "The client", zh-cn: "客户端" }
    object: Deployment/checkout
    field: spec.template.spec.containers[0].env[0].value
    restart: true
    options:
      - { label: { en: "Skips the check", zh-cn: "跳过检查" }, value: -k }
      - { label: { en: "Verifies", zh-cn: "验证证书" }, value: --cacert /etc/shop-ca/ca.crt }
readings:
  selected: { resource: services, name: payments, path: spec.selector.app }
show:
  code: false
  picture:
    name: pipeline
    live: false
    pipeline:
      values:
        issuer: >-
          kubectl exec deploy/$(kubectl get service payments -o jsonpath='{.spec.selector.app}') -- cat /etc/tls/tls.crt |
          openssl x509 -noout -issuer | sed 's/.*= *//'
      gates:
        - { label: Service payments, shape: service }
        - { label: { en: The server shows a certificate, zh-cn: 服务器出示证书 }, within: { en: TLS handshake, zh-cn: TLS 握手 } }
        - { label: { en: "Did our CA sign it?", zh-cn: 是我们的 CA 签发的吗？ }, within: { en: TLS handshake, zh-cn: TLS 握手 } }
        - { label: { en: The card number is sent, zh-cn: 发送卡号 } }
      requests:
        - label: checkout
          shape: pod
          note: { en: pays by HTTPS, zh-cn: 通过 HTTPS 付款 }
          at:
            - { en: "leads to the Pod `{selected}`", zh-cn: "通向 Pod `{selected}`" }
            - - { when: { issuer: payments }, text: { en: "`payments`, signed by itself", zh-cn: "`payments`，自签名" } }
              - { en: "`payments`, signed by `{issuer}`", zh-cn: "`payments`，由 `{issuer}` 签发" }
            - - { when: { pay.response: curl error 60 }, is: stop, text: { en: "No, so the client hangs up", zh-cn: 不是，客户端断开连接 } }
              - { when: { check: Skips the check }, is: skip, text: { en: "Skipped\n(`curl -k`)", zh-cn: "已跳过\n（`curl -k`）" } }
              - { en: "Yes", zh-cn: 是 }
            - { en: "encrypted for `{selected}`", zh-cn: "加密后发给 `{selected}`" }
          result:
            - { when: { pay.failing: 1 }, text: "{pay.response}" }
            - { when: { selected: impostor }, is: bad, text: { en: The impostor has the card, zh-cn: 冒充者拿到卡号 } }
            - { is: good, text: { en: payments has the card, zh-cn: payments 拿到卡号 } }
narration:
  - when: { server: payments }
    text: { en: "The real server answers, so both kinds of client work.", zh-cn: "应答的是真服务器，两种客户端都能正常工作。" }
  - when: { check: Verifies }
    text: { en: "Our CA did not sign this certificate, so the client sends no request.", zh-cn: "这张证书不是我们的 CA 签的，客户端没有发出请求。" }
  - text: { en: "The impostor answers “paid”, and the client notices nothing.", zh-cn: "冒充者回答“paid”，客户端毫无察觉。" }
claims:
  - says: both kinds of client work
    steps: [wait: 1s, expect: { pay.response: paid }, choose: { check: Verifies }, wait: 1s, expect: { pay.response: paid, picture.passed: 4 }]
  - says: hands the card number to the impostor
    steps: [choose: { server: impostor }, wait: 1s, expect: { pay.response: paid, picture.passed: 4 }]
  - says: stops before it sends the request
    steps: [choose: { server: impostor, check: Verifies }, wait: 1s, expect: { pay.response: curl error 60, picture.passed: 2 }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: payments }
data:
  default.conf: |
    server {
      listen 443 ssl;
      ssl_certificate /etc/tls/tls.crt;
      ssl_certificate_key /etc/tls/tls.key;
      location / { return 200 "paid\n"; }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: payments }
spec:
  replicas: 1
  selector: { matchLabels: { app: payments } }
  template:
    metadata: { labels: { app: payments } }
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - { name: config, configMap: { name: payments } }
        - { name: tls, secret: { secretName: payments-tls, optional: true } }
      containers:
        - name: payments
          image: nginx:1.27
          volumeMounts:
            - { name: config, mountPath: /etc/nginx/conf.d }
            - { name: tls, mountPath: /etc/tls }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: impostor }
spec:
  replicas: 1
  selector: { matchLabels: { app: impostor } }
  template:
    metadata: { labels: { app: impostor } }
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - { name: config, configMap: { name: payments } }
        - { name: tls, secret: { secretName: impostor-tls, optional: true } }
      containers:
        - name: impostor
          image: nginx:1.27
          volumeMounts:
            - { name: config, mountPath: /etc/nginx/conf.d }
            - { name: tls, mountPath: /etc/tls }
---
apiVersion: v1
kind: Service
metadata: { name: payments }
spec:
  selector: { app: payments }
  ports: [{ port: 443 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: checkout }
spec:
  replicas: 1
  selector: { matchLabels: { app: checkout } }
  template:
    metadata: { labels: { app: checkout } }
    spec:
      terminationGracePeriodSeconds: 1
      volumes:
        - { name: ca, configMap: { name: shop-ca, optional: true } }
      containers:
        - name: checkout
          image: curlimages/curl:8.10.1
          command: [sleep, 1d]
          volumeMounts:
            - { name: ca, mountPath: /etc/shop-ca }
          env: [{ name: OPTIONS, value: -k }]
