apiVersion: kubefold/v1
kind: Figure
title: { en: "A request to the kubelet", zh-cn: "发给 kubelet 的请求" }
cluster: { nodes: 1 }
warmUp: 10s
clients:
  - name: request
    label: web → kubelet /pods
    command: >-
      kubectl exec web -- sh -c 'set --; [ "$TOKEN" = yes ] && set -- -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)";
      code=$(curl -sk -o /dev/null -w "%{http_code}" "$@" https://$HOST_IP:10250/pods); echo $code; [ $code = 200 ]'
    show: response
settings:
  - name: kubelet
    label: kubelet
    restart: true
    options:
      - label: { en: "Open", zh-cn: "开放" }
        steps:
          - >-
            ssh node-1 "sed -i '/anonymous:/,/enabled:/s/enabled:.*/enabled: true/; s/^  mode: .*/  mode: AlwaysAllow/' /var/lib/kubelet/config.yaml; systemctl restart kubelet"; sleep 5
      - label: { en: "No anonymous", zh-cn: "禁止匿名" }
        steps:
          - >-
            ssh node-1 "sed -i '/anonymous:/,/enabled:/s/enabled:.*/enabled: false/; s/^  mode: .*/  mode: AlwaysAllow/' /var/lib/kubelet/config.yaml; systemctl restart kubelet"; sleep 5
      - label: { en: "Ask RBAC too", zh-cn: "再查 RBAC" }
        steps:
          - >-
            ssh node-1 "sed -i '/anonymous:/,/enabled:/s/enabled:.*/enabled: false/; s/^  mode: .*/  mode: Webhook/' /var/lib/kubelet/config.yaml; systemctl restart kubelet"; sleep 5
  - name: caller
    label: { en: "The caller shows", zh-cn: "来访者出示" }
    object: Pod/web
    field: spec.containers[0].env[0].value
    restart: true
    options:
      - { label: { en: "Nothing", zh-cn: "无凭据" }, value: "no" }
      - { label: { en: "Its token", zh-cn: "令牌" }, value: "yes" }
show:
  code: false
  picture:
    name: pipeline
    live: false
    pipeline:
      values:
        anonymous: ssh node-1 cat /var/lib/kubelet/config.yaml | grep -A1 anonymous | grep -oE 'true|false'
        mode: ssh node-1 cat /var/lib/kubelet/config.yaml | grep '^  mode:'
      gates:
        - { label: { en: Authentication, zh-cn: 认证 }, note: "`anonymous: {anonymous}`", within: { en: "The kubelet of node-1, port 10250", zh-cn: node-1 的 kubelet，端口 10250 } }
        - { label: { en: Authorization, zh-cn: 鉴权 }, note: "`{mode}`", within: { en: "The kubelet of node-1, port 10250", zh-cn: node-1 的 kubelet，端口 10250 } }
        - { label: "`/pods`", note: { en: The manifests of the node's Pods, zh-cn: 节点上所有 Pod 的清单 }, within: { en: "The kubelet of node-1, port 10250", zh-cn: node-1 的 kubelet，端口 10250 } }
      requests:
        - label: Pod web
          shape: pod
          note: [{ when: { caller: Nothing }, text: { en: no credentials, zh-cn: 没有凭据 } }, { en: with its token, zh-cn: 带着令牌 }]
          at:
            - - { when: { request.response: "401*" }, is: stop, text: { en: The caller is unknown, zh-cn: 来访者身份不明 } }
              - { when: { caller: Nothing }, text: { en: Let in as anonymous, zh-cn: 以匿名身份放行 } }
              - ServiceAccount `default`
            - - { when: { request.response: "403*" }, is: stop, text: { en: "It asks the API server, and no role allows this", zh-cn: 它询问 API 服务器，没有角色允许此请求 } }
              - { en: Every caller may do everything, zh-cn: 任何来访者都可以做任何事 }
            - []
          result: [{ when: { request.response: "200*" }, is: bad, text: { en: The intruder reads them, zh-cn: 入侵者读到了清单 } }, { is: good, text: { en: "Kept out: {request.response}", zh-cn: "被挡住：{request.response}" } }]
narration:
  - when: { request.response: "401*" }
    text: { en: "The kubelet does not know the caller, and refuses.", zh-cn: "kubelet 不知道来的是谁，拒绝了请求。" }
  - when: { request.response: "403*" }
    text: { en: "The kubelet knows the account, but no role allows this request.", zh-cn: "kubelet 认得这个账号，但没有角色允许这个请求。" }
  - text: { en: "The request passes both gates, and gets every manifest on the node.", zh-cn: "请求通过了两道关口，拿到了节点上的所有清单。" }
claims:
  - says: The request passes both gates
    steps: [wait: 1s, expect: { request.response: "200*", picture.passed: 3 }]
  - says: a caller without credentials stops at authentication
    steps: [choose: { kubelet: No anonymous }, wait: 1s, expect: { request.response: "401*", picture.passed: 0 }]
  - says: token still gets the list
    steps: [choose: { kubelet: No anonymous, caller: Its token }, wait: 1s, expect: { request.response: "200*", picture.passed: 3 }]
  - says: the token stops at authorization
    steps: [choose: { kubelet: Ask RBAC too, caller: Its token }, wait: 1s, expect: { request.response: "403*", picture.passed: 1 }]
---
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers:
    - name: web
      image: nginx:1.27
      env:
        - { name: TOKEN, value: "no" }
        - { name: HOST_IP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
