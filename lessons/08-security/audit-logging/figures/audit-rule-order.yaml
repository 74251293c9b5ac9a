apiVersion: kubefold/v1
kind: Figure
title: { en: "The first matching rule decides", zh-cn: "第一条匹配的规则说了算" }
file: secret.yaml
cluster:
  preset: control-plane
  setup: [kubectl create secret generic payment --from-literal=key=tea-4711]
warmUp: 1s
clients:
  - name: log
    label: { en: "Read the Secret, then the log", zh-cn: "读取 Secret，再看日志" }
    command: >-
      name=$(kubectl get secret payment -o name) && kubectl logs -n kube-system kube-apiserver-control-plane | grep secrets/payment | tail -n 1 |
      jq -r 'if .responseObject then "key=" + (.responseObject.data.key | @base64d) else .verb + " " + .objectRef.name end'
    show: response
settings:
  - name: order
    label: { en: "The rule for Secrets is", zh-cn: "Secret 的规则放在" }
    restart: true
    options:
      - label: { en: "Last", zh-cn: "最后" }
        steps:
          - >-
            printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- { level: RequestResponse, namespaces: [default] }\n- { level: Metadata, resources: [{ resources: [secrets] }] }\n' | ssh control-plane 'cat > /etc/kubernetes/pki/audit.yaml';
            ssh control-plane "sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 40
      - label: { en: "First", zh-cn: "最前" }
        steps:
          - >-
            printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- { level: Metadata, resources: [{ resources: [secrets] }] }\n- { level: RequestResponse, namespaces: [default] }\n' | ssh control-plane 'cat > /etc/kubernetes/pki/audit.yaml';
            ssh control-plane "sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-\n    - --audit-policy-file=/etc/kubernetes/pki/audit.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 40
show:
  code: false
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: { en: 1. Secrets, zh-cn: 1. Secret }, note: "`level: Metadata`", only: { order: First }, within: { en: "The rules of the audit policy, in order", zh-cn: 审计策略的规则，按顺序排列 } }
        - { label: { en: 1. Everything, zh-cn: 1. 所有请求 }, note: "`level: RequestResponse`", only: { order: Last }, within: { en: "The rules of the audit policy, in order", zh-cn: 审计策略的规则，按顺序排列 } }
        - { label: { en: 2. Everything, zh-cn: 2. 所有请求 }, note: "`level: RequestResponse`", only: { order: First }, within: { en: "The rules of the audit policy, in order", zh-cn: 审计策略的规则，按顺序排列 } }
        - { label: { en: 2. Secrets, zh-cn: 2. Secret }, note: "`level: Metadata`", only: { order: Last }, within: { en: "The rules of the audit policy, in order", zh-cn: 审计策略的规则，按顺序排列 } }
      requests:
        - label: { en: A request, zh-cn: 一个请求 }
          note: "`get secret payment`"
          at:
            - { when: { log.response: get payment }, text: { en: "It matches, and sets the level", zh-cn: 匹配，由它决定级别 } }
            - { when: { log.response: key=* }, text: { en: "It matches, and sets the level", zh-cn: 匹配，由它决定级别 } }
            - { is: skip, text: { en: This rule is never read, zh-cn: 不再看这条规则 } }
            - { is: skip, text: { en: This rule is never read, zh-cn: 不再看这条规则 } }
          result:
            - { when: { log.response: key=* }, is: bad, text: { en: "The audit log has\n`{log.response}`", zh-cn: "审计日志中有 `{log.response}`" } }
            - { is: good, text: { en: "The audit log has only `{log.response}`", zh-cn: "审计日志中只有 `{log.response}`" } }
narration:
  - when: { order: Last }
    text: { en: "The general rule matches first, so the log has the key.", zh-cn: "通用规则先匹配，于是密钥进了日志。" }
  - text: { en: "The rule for Secrets matches first, so the log has only the verb and the name.", zh-cn: "Secret 的规则先匹配，日志里只有动词和名称。" }
claims:
  - says: the new rule changes nothing
    steps: [wait: 1s, expect: { log.response: key=tea-4711, picture.passed: 2 }]
  - says: the log has only the verb and the name
    steps: [choose: { order: First }, wait: 1s, expect: { log.response: get payment, picture.passed: 2 }]
