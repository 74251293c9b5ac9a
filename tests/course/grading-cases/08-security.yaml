admission:
  - title: three replicas and a sidecar
    task: unblock
    solution: {}
    run: |-
      kubectl patch deployment web -p 'spec: {template: {spec: {containers: [{name: side, image: "busybox:1.36", command: [sleep, 1d]}]}}}'
      kubectl scale deployment web --replicas=3
  - title: a Pod named trial is left over
    task: require-tags
    solution: {}
    run: kubectl run trial --image=nginx:1.27
  - title: rejects the word latest anywhere
    task: require-tags
    failsWith: valid-rejected
    solution:
      "endsWith(':latest')": "contains('latest')"
  - title: lists the present namespaces
    task: scope
    failsWith: too-narrow
    solution:
      "NotIn, values: [kube-system]": "In, values: [default, kube-public, kube-node-lease]"
  - title: exempts a second namespace
    task: scope
    failsWith: too-narrow
    solution:
      "[kube-system]": "[kube-system, kube-node-lease]"
  - title: refuses only nine
    task: max-replicas
    failsWith: typo-accepted
    solution:
      "<= 8": "!= 9"
  - title: allows only eight
    task: max-replicas
    failsWith: eight-refused
    solution:
      "<= 8": "== 8"
audit-logging:
  - title: the answer service account ci-deployer
    task: who-deleted
    run: answer who-deleted 'service account ci-deployer'
  - title: the answer ServiceAccount default/ci-deployer
    task: who-deleted
    run: answer who-deleted 'ServiceAccount default/ci-deployer'
  - title: the answer user system:serviceaccount:default:ci-deployer
    task: who-deleted
    run: answer who-deleted 'user system:serviceaccount:default:ci-deployer'
  - title: leaves out kube-system
    task: audit-policy
    failsWith: not-audited
    solution:
      "^rules:#&": "^rules:#&\\n- { level: None, namespaces: [kube-system] }"
certificates:
  - title: the answer Dec 1, 2025
    task: expiry
    run: answer expiry 'Dec 1, 2025'
  - title: the answer 1 Dec 2025
    task: expiry
    run: answer expiry '1 Dec 2025'
  - title: the answer in December
    task: expiry
    run: answer expiry 'in December'
  - title: the answer notAfter=Dec  1 09:00:00 2025 GMT
    task: expiry
    run: answer expiry 'notAfter=Dec  1 09:00:00 2025 GMT'
  - title: the answer 2025年12月1日
    task: expiry
    run: answer expiry '2025年12月1日'
  - title: the answer 2025/12
    task: expiry
    run: answer expiry '2025/12'
  - title: grants Dana a role
    task: kubeconfig
    failsWith: permission-extra
    solution: {}
    run: kubectl create rolebinding dana --clusterrole=view --user=dana
encryption-in-transit:
  - title: the Secret is recreated
    task: server
    solution: {}
    run: |-
      kubectl get secret payments-tls -o yaml > copy.yaml
      kubectl replace --force -f copy.yaml
  - title: CA from a variable
    task: client
    solution:
      "curl -sS --cacert /etc/shop-ca/ca.crt": "CURL_CA_BUNDLE=/etc/shop-ca/ca.crt curl -fsS"
hardening:
  - title: mode 000, before the Secrets are rewritten
    task: key-file
    solution:
      "600": "000"
      "kubectl get secrets -A -o json | kubectl replace -f -": ""
pod-security:
  - title: a sidecar comes first
    task: read-only-root
    solution: {}
    run: 'kubectl patch deployment audit-logger -p ''spec: {template: {spec: {containers: [{name: side, image: "busybox:1.36", command: [sleep, 1d], securityContext: {runAsUser: 7, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}}'''
  - title: a sidecar comes first
    task: non-root-nginx
    solution: {}
    run: 'kubectl patch deployment photos -p ''spec: {template: {spec: {containers: [{name: side, image: "busybox:1.36", command: [sleep, 1d], securityContext: {runAsUser: 7, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}}}'''
  - title: pins a version of the standard that demands less
    task: enforce
    failsWith: locked-out
    solution:
      ",\"seccompProfile\":{\"type\":\"RuntimeDefault\"}": ""
    run: kubectl label namespace default pod-security.kubernetes.io/enforce-version=v1.18
rbac:
  - title: the answer user sam
    task: who-reads
    run: answer who-reads 'user sam'
  - title: the answer 用户 sam
    task: who-reads
    run: answer who-reads '用户 sam'
  - title: before the question is answered
    task: reduce-access
    solution:
      "answer who-reads sam": ""
  - title: deletes the built-in role
    task: reduce-access
    failsWith: destroyed
    solution:
      "clusterrolebinding quick-fix": "clusterrole cluster-admin"
  - title: the Deployment is recreated
    task: scale-only
    solution: {}
    run: |-
      kubectl get deployment web -o yaml > copy.yaml
      kubectl replace --force -f copy.yaml
runtime-security:
  - title: the Service is recreated
    task: detach
    solution: {}
    run: |-
      kubectl get service web -o yaml > copy.yaml
      kubectl replace --force -f copy.yaml
  - title: the Service names its port
    task: detach
    solution: {}
    run: kubectl patch service web -p '{"spec":{"ports":[{"port":80,"name":"http"}]}}'
sandboxes:
  - title: before the Pods are replaced
    task: scheduling
    solution:
      "kubectl rollout restart deployment recommender": ""
  - title: the class does not tolerate the taint of its node
    task: scheduling
    failsWith: wrong-nodes
    solution: {}
    run: |-
      sleep 20
      kubectl taint node node-2 gvisor=yes:NoSchedule
  - title: three replicas
    task: sandbox
    solution: {}
    run: kubectl scale deployment recommender --replicas=3
  - title: the container has no image
    task: apparmor
    failsWith: no-profile
    solution:
      " image: \"busybox:1.36\",": ""
service-accounts:
  - title: a token is projected elsewhere
    task: no-token
    failsWith: token-mounted
    run: |-
      kubectl patch serviceaccount default -p 'automountServiceAccountToken: false'
      kubectl patch deployment web -p 'spec: {template: {spec: {volumes: [{name: token, projected: {sources: [{serviceAccountToken: {path: token}}]}}], containers: [{name: web, volumeMounts: [{name: token, mountPath: /token}]}]}}}'
  - title: as the first task
    task: short-lived-token
    run: |-
      kubectl create serviceaccount pod-monitor
      kubectl create token pod-monitor --duration=600s > token.txt
  - title: the token has expired since
    task: short-lived-token
    run: |-
      kubectl delete deployment pod-monitor
      kubectl create serviceaccount pod-monitor
      kubectl create token pod-monitor --duration=10m > token.txt
      sleep 700
  - title: deletes the built-in role
    task: revoke-default
    failsWith: destroyed
    run: kubectl delete clusterrole edit
supply-chain:
  - title: the answer image reports:3.0
    task: sbom
    run: answer sbom 'image reports:3.0'
  - title: the answer ./scene/reports.spdx.json
    task: sbom
    run: answer sbom './scene/reports.spdx.json'
  - title: the answer ~/scene/gateway.spdx.json
    task: checksum
    run: answer checksum '~/scene/gateway.spdx.json'
  - title: the policy lacks its exemption
    task: pin
    solution:
      "[kube-system]": "[other]"
  - title: the digest of db does not exist
    task: require-digests
    failsWith: not-rolled-out
    solution: {}
    run: kubectl set image deployment db db=mysql@sha256:1234
  - title: an init container of web has a tag
    task: require-digests
    failsWith: locked-out
    solution: {}
    run: 'kubectl patch deployment web -p ''spec: {template: {spec: {initContainers: [{name: init, image: "busybox:1.36"}]}}}'''
  - title: lists the present namespaces
    task: require-digests
    failsWith: too-narrow
    solution:
      "NotIn, values: [kube-system]": "In, values: [default, kube-public, kube-node-lease]"
