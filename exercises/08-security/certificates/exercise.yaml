id: security/certificates
level: do
minutes: 20
world: { nodes: 1, seed: 38 }
scene:
  apply: [shop/db.yaml, shop/web.yaml, shop/web-service.yaml, scene/setup.yaml]
  files: [scene/ben.yaml, scene/new-kubeconfig.sh]
  verify:
    - { command: kubectl get csr, contains: Pending }
protect: true
tasks:
  review-csr:
    keep:
      - { object: { resource: certificatesigningrequests.certificates.k8s.io, name: log-collector } }
    mode: level
    check:
      object: { resource: certificatesigningrequests.certificates.k8s.io, name: log-collector }
      where: { "status.conditions[type=Denied].status": "True" }
      message: not-denied
  expiry:
    mode: answer
    check: { oneOf: [dec, december, "12", 12月, 十二月, 2025-12, 2025-12-01, dec 2025, december 2025, 12 月, dec 1, december 1, dec 1 2025, "december 1, 2025", 1 december 2025, 12/2025, 2025年12月, 2025 年 12 月, "dec 1, 2025", 1 dec 2025, 1 december, 2025/12, 2025年12月1日, 2025 年 12 月 1 日, 十二月份, "Dec 1 09:00:00 2025 GMT"], message: wrong-month }
  kubeconfig:
    mode: level
    weight: 3
    check:
      all:
        - { command: "kubectl --kubeconfig dana.conf auth whoami -o json | jq -c '.status.userInfo | {username}'", contains: '"username":"dana"', message: wrong-user }
        - { command: kubectl --kubeconfig dana.conf auth whoami -o json, contains: '"engineering"', message: not-in-the-group }
        - { command: kubectl --kubeconfig dana.conf get pods -n default, contains: web, message: cannot-list }
        - { command: kubectl --kubeconfig dana.conf auth can-i delete pods -n default, contains: "no", message: too-permissive }
        - { permissions: { user: dana, groups: [engineering] }, atMost: [{ clusterRole: view }] }
        - { permissions: { user: dana }, exactly: [] }
        - command: >-
            ca=$(kubectl get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}' | tr -d '\n') && [ -n "$ca" ] &&
            kubectl config --kubeconfig dana.conf view --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}' |
            base64 -d | tr -d '\n' | grep -qF -e "$ca" && echo has the CA
          contains: has the CA
          message: no-ca
        - command: >-
            kubectl config --kubeconfig dana.conf view --minify --flatten -o jsonpath='{.users[0].user.client-certificate-data}' |
            base64 -d | openssl x509 -noout -checkend 605000
          contains: will expire
          message: long-lived
