apiVersion: kubefold/v1
kind: Figure
title: { en: The thief lists Secrets, zh-cn: 小偷列出 Secret }
file: backup.yaml
cluster: { nodes: 1 }
warmUp: 10s
prepare:
  - kubectl config set-credentials thief --token=$(kubectl exec backup -- cat /var/run/secrets/kubernetes.io/serviceaccount/token)
duration: 1s
show:
  code: false
  picture:
    name: pipeline
    live: false
    pipeline:
      values:
        answer: kubectl get secrets --user=thief 2>&1 && echo listed || true
      gates:
        - { label: { en: "Did the cluster sign it?", zh-cn: 是集群签发的吗？ }, within: { en: "First gate: authentication", zh-cn: 第一道关口：认证 } }
        - { label: { en: "Is it still valid?", zh-cn: 它仍然有效吗？ }, note: { en: "The token names the Pod `backup`", zh-cn: "令牌里写着 Pod `backup`" }, within: { en: "First gate: authentication", zh-cn: 第一道关口：认证 } }
        - { label: { en: "May its ServiceAccount list Secrets?", zh-cn: 它的 ServiceAccount 可以列出 Secret 吗？ }, within: { en: "Second gate: authorization", zh-cn: 第二道关口：鉴权 } }
      requests:
        - label: { en: The thief, zh-cn: 小偷 }
          shape: user
          note: { en: has a copy of a Pod's token, zh-cn: 持有 Pod 令牌的副本 }
          at:
            - { en: "Yes, a copy has the same signature", zh-cn: 是，副本的签名完全相同 }
            - [{ when: { answer: "*logged in*" }, is: stop, text: { en: "That Pod is gone, so no copy is valid", zh-cn: 那个 Pod 不在了，所有副本都失效 } }, { en: "Yes, so this is `backup`", zh-cn: "有效，所以对方就是 `backup`" }]
            - - { when: { answer: "*Forbidden*:backup*" }, is: stop, text: { en: "No, and the real backup is refused too", zh-cn: 不可以，真正的备份也会被拒绝 } }
              - { when: { answer: "*listed" }, text: { en: Its RoleBinding allows it, zh-cn: 它的 RoleBinding 允许 } }
              - { is: wait }
          result:
            - { when: { answer: "*listed" }, is: bad, text: { en: The thief has the Secrets, zh-cn: 小偷拿到了 Secret } }
            - { when: { answer: "*Forbidden*" }, is: good, text: { en: "Kept out: 403", zh-cn: 被挡住：403 } }
            - { when: { answer: "*logged in*" }, is: good, text: { en: "Kept out: 401", zh-cn: 被挡住：401 } }
settings:
  - name: remedy
    label: { en: You, zh-cn: 你的做法 }
    restart: true
    options:
      - label: { en: Do nothing, zh-cn: 什么也不做 }
      - label: { en: Remove the binding, zh-cn: 删除绑定 }
        steps: [kubectl delete rolebinding backup]
      - label: { en: Delete the Pod, zh-cn: 删除 Pod }
        steps: [kubectl delete pod backup --force]
narration:
  - when: { picture.passed: 1 }
    text: { en: "The token's Pod is gone, so the token proves nothing any more.", zh-cn: 令牌对应的 Pod 已经不在了，令牌也就失效了。 }
  - when: { picture.passed: 2 }
    text: { en: "The thief is still backup, but backup may not list Secrets.", zh-cn: 小偷仍然是 backup，但 backup 无权列出 Secret。 }
  - text: { en: "The token is valid, so the thief is backup.", zh-cn: 令牌有效，所以小偷就是 backup。 }
claims:
  - says: the thief is backup
    steps: [expect: { picture.passed: 3 }]
  - says: Removing the binding stops the thief as well
    steps: [choose: { remedy: Remove the binding }, finish, expect: { picture.passed: 2, picture.results: good }]
  - says: The copy is turned away at the first gate
    steps: [choose: { remedy: Delete the Pod }, finish, expect: { picture.passed: 1 }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: backup }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: secret-reader }
rules:
  - { apiGroups: [""], resources: [secrets], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: backup }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: secret-reader }
subjects: [{ kind: ServiceAccount, name: backup, namespace: default }]
---
apiVersion: v1
kind: Pod
metadata: { name: backup }
spec:
  serviceAccountName: backup
  containers: [{ name: backup, image: curlimages/curl, command: [sleep, 1d] }]
