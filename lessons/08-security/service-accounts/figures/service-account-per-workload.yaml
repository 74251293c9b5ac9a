apiVersion: kubefold/v1
kind: Figure
title: { en: Who gets the Secrets?, zh-cn: 谁能拿到 Secret？ }
file: backup.yaml
cluster: { nodes: 1 }
warmUp: 10s
clients:
  - name: backup
    label: { en: From backup, zh-cn: 从 backup 请求 }
    command: >-
      kubectl exec backup -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount;
      curl -sf -o /dev/null --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/default/secrets
      && echo 200 OK || { echo 403 Forbidden; exit 1; }'
    show: response
  - name: web
    label: { en: From web, zh-cn: 从 web 请求 }
    command: >-
      kubectl exec web -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount;
      curl -sf -o /dev/null --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/default/secrets
      && echo 200 OK || { echo 403 Forbidden; exit 1; }'
    show: response
settings:
  - name: subject
    label: { en: The permission goes to, zh-cn: 权限授予 }
    object: RoleBinding/backup
    field: subjects[0].name
    options: [default, backup]
  - name: account
    label: { en: The backup runs as, zh-cn: 备份程序使用的账号 }
    object: Pod/backup
    field: spec.serviceAccountName
    restart: true
    options: [default, backup]
readings:
  backupAccount: { name: backup, path: spec.serviceAccountName }
  webAccount: { name: web, path: spec.serviceAccountName }
  bound: { resource: rolebindings.rbac.authorization.k8s.io, name: backup, path: "subjects[0].name" }
show:
  code: false
  picture:
    name: pipeline
    pipeline:
      gates:
        - { label: { en: Authentication, zh-cn: 认证 }, note: { en: The Pod's token names its ServiceAccount, zh-cn: Pod 的令牌写明了它的 ServiceAccount }, within: { en: API server, zh-cn: API 服务器 }, withinShape: program }
        - { label: { en: Authorization, zh-cn: 鉴权 }, note: { en: "The RoleBinding lets `{bound}` list Secrets", zh-cn: "RoleBinding 允许 `{bound}` 列出 Secret" }, within: { en: API server, zh-cn: API 服务器 } }
        - { label: { en: Secrets, zh-cn: Secret }, shape: record }
      requests:
        - label: Pod backup
          shape: pod
          note: { en: lists Secrets, zh-cn: 列出 Secret }
          at:
            - { en: "It is `{backupAccount}`", zh-cn: "身份是 `{backupAccount}`" }
            - - { when: { backup.failing: 1 }, is: stop, text: { en: "`{backupAccount}` is not bound", zh-cn: "`{backupAccount}` 没有绑定" } }
              - { en: "`{backupAccount}` is bound", zh-cn: "`{backupAccount}` 已绑定" }
            - []
          result: [{ when: { backup.failing: 1 }, is: bad, text: "{backup.response}" }, { is: good, text: "{backup.response}" }]
        - label: Pod web
          shape: pod
          note: { en: lists Secrets, zh-cn: 列出 Secret }
          at:
            - { en: "It is `{webAccount}`", zh-cn: "身份是 `{webAccount}`" }
            - - { when: { web.failing: 1 }, is: stop, text: { en: "`{webAccount}` is not bound", zh-cn: "`{webAccount}` 没有绑定" } }
              - { en: "`{webAccount}` is bound", zh-cn: "`{webAccount}` 已绑定" }
            - []
          result: [{ when: { web.failing: 1 }, is: good, text: { en: "Kept out, as intended", zh-cn: 被挡住，符合预期 } }, { is: bad, text: { en: Wrongly let in, zh-cn: 被误放行 } }]
narration:
  - when: { subject: default, account: default }
    text: { en: "Both Pods run as `default`, so both get the Secrets.", zh-cn: 两个 Pod 用的都是 `default`，所以都能拿到 Secret。 }
  - when: { subject: backup, account: default }
    text: { en: "The account `backup` has the permission, but no Pod uses it.", zh-cn: 权限给了账号 `backup`，却没有 Pod 使用它。 }
  - when: { subject: default }
    text: { en: "The backup has left `default`, and the permission has stayed with the web server.", zh-cn: 备份程序换了账号，权限却留给了 Web 服务器。 }
  - text: { en: Only the backup gets the Secrets., zh-cn: 只有备份程序能拿到 Secret。 }
claims:
  - says: both get the Secrets
    steps: [wait: 1s, expect: { backup.failing: 0, web.failing: 0, picture.passed: 3/3 }]
  - says: If you move only the permission, both Pods are refused
    steps: [choose: { subject: backup }, wait: 1s, expect: { backup.failing: 1, web.failing: 1, picture.passed: 1/1 }]
  - says: the backup is refused, and the web server is not
    steps: [choose: { account: backup }, wait: 1s, expect: { backup.failing: 1, web.failing: 0, picture.passed: 1/3 }]
  - says: Only the backup gets the Secrets
    steps: [choose: { subject: backup, account: backup }, wait: 1s, expect: { backup.failing: 0, web.failing: 1, picture.passed: 3/1 }]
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
subjects: [{ kind: ServiceAccount, name: default, namespace: default }]
---
apiVersion: v1
kind: Pod
metadata: { name: backup }
spec:
  serviceAccountName: default
  containers: [{ name: backup, image: curlimages/curl, command: [sleep, 1d] }]
---
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: curlimages/curl, command: [sleep, 1d] }]
