apiVersion: kubefold/v1
kind: Figure
title: { en: The finder lists Pods, zh-cn: 捡到电脑的人列出 Pod }
file: rbac.yaml
cluster:
  nodes: 1
  setup:
    - openssl genrsa -out jane.key 2048
    - openssl req -new -key jane.key -subj /O=developers/CN=jane -out jane.csr
    - >-
      echo '{"apiVersion":"certificates.k8s.io/v1","kind":"CertificateSigningRequest","metadata":{"name":"jane"},"spec":{"signerName":"kubernetes.io/kube-apiserver-client",
      "usages":["client auth"],"expirationSeconds":600,"request":"'$(base64 -w0 jane.csr)'"}}' | kubectl apply -f -
    - kubectl certificate approve jane
    - sleep 2
    - kubectl get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt
    - kubectl config set-credentials jane --client-certificate=jane.crt --client-key=jane.key
warmUp: 1s
duration: 1s
readings:
  forms: { resource: certificatesigningrequests.certificates.k8s.io, name: jane }
show:
  code: false
  picture:
    name: pipeline
    live: false
    pipeline:
      values:
        answer: kubectl get pods --user=jane 2>&1 | tail -1
      gates:
        - { label: { en: "Did the CA sign it?", zh-cn: 是 CA 签的吗？ }, within: { en: "First gate: authentication", zh-cn: 第一道关口：认证 } }
        - { label: { en: "Is it still valid?", zh-cn: 还在有效期内吗？ }, note: { en: It cannot be revoked, zh-cn: 证书无法吊销 }, within: { en: "First gate: authentication", zh-cn: 第一道关口：认证 } }
        - { label: { en: "May `jane` list Pods?", zh-cn: "`jane` 可以列出 Pod 吗？" }, within: { en: "Second gate: authorization", zh-cn: 第二道关口：鉴权 } }
      requests:
        - label: { en: The finder, zh-cn: 捡到电脑的人 }
          shape: user
          note: { en: has Jane's certificate and key, zh-cn: 持有 Jane 的证书和私钥 }
          at:
            - [{ when: { forms: 0 }, text: { en: Yes. The deleted CSR plays no part., zh-cn: 是。CSR 删没删都无关。 } }, { en: "Yes", zh-cn: 是 }]
            - [{ when: { answer: "*logged in*" }, is: stop, text: { en: Its ten minutes are over, zh-cn: 十分钟已过 } }, { en: "Yes, so this is `jane`", zh-cn: "是，所以对方就是 `jane`" }]
            - - { when: { answer: '*Forbidden*User "jane"*' }, is: stop, text: { en: Her permission is gone, zh-cn: 她的权限已被收回 } }
              - { when: { answer: "No resources*" }, text: { en: She has that permission, zh-cn: 她有这项权限 } }
              - { is: wait }
          result:
            - { when: { answer: "No resources*" }, is: bad, text: { en: The finder gets in, zh-cn: 对方进来了 } }
            - { when: { answer: "*Forbidden*" }, is: good, text: { en: "Kept out: 403", zh-cn: 被挡住：403 } }
            - { when: { answer: "*logged in*" }, is: good, text: { en: "Kept out: 401", zh-cn: 被挡住：401 } }
settings:
  - name: remedy
    label: { en: You, zh-cn: 你的做法 }
    restart: true
    options:
      - label: { en: Do nothing, zh-cn: 什么也不做 }
      - label: { en: Delete the CSR, zh-cn: 删除 CSR }
        steps: [kubectl delete csr jane]
      - label: { en: Remove her permissions, zh-cn: 收回她的权限 }
        steps: [kubectl delete rolebinding jane]
      - label: { en: Wait ten minutes, zh-cn: 等十分钟 }
        steps: [sleep 305, sleep 305]
narration:
  - when: { picture.passed: 1 }
    text: { en: "The certificate has expired, so it proves nothing any more.", zh-cn: 证书已经过期，再也证明不了什么。 }
  - when: { picture.passed: 2 }
    text: { en: "The finder is still jane, but jane may not list Pods.", zh-cn: 对方仍然是 jane，但 jane 无权列出 Pod。 }
  - text: { en: "The signature and the dates are good, so the finder is jane.", zh-cn: 签名和日期都没有问题，所以对方就是 jane。 }
claims:
  - says: Deleting the CSR changes nothing
    steps: [choose: { remedy: Delete the CSR }, finish, expect: { picture.passed: 3 }]
  - says: Taking away her permissions does help
    steps: [choose: { remedy: Remove her permissions }, finish, expect: { picture.passed: 2, picture.results: good }]
  - says: Only when the certificate expires is the finder stopped at the first gate
    steps: [choose: { remedy: Wait ten minutes }, finish, expect: { picture.passed: 1 }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: pod-reader }
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: jane }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-reader }
subjects:
  - { apiGroup: rbac.authorization.k8s.io, kind: User, name: jane }
