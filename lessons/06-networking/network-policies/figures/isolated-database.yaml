apiVersion: kubefold/v1
kind: Figure
title: { en: Who can reach the database, zh-cn: 谁能访问数据库 }
file: shop.yaml
cluster:
  addOns: [kube-network-policies]
  images: [{ match: "example.com/db:*", listens: [3306, 9104] }]
clients:
  - { name: web, label: web, from: web, pod: app=db, port: 3306, show: response }
  - { name: blog, label: blog, from: blog, pod: app=db, port: 3306, show: response }
settings:
  - name: policy
    label: { en: Database, zh-cn: 数据库 }
    object: NetworkPolicy/db
    options:
      - { label: { en: Open, zh-cn: 开放 } }
      - { label: { en: Isolated, zh-cn: 隔离 }, value: true }
readings:
  policies: { resource: networkpolicies.networking.k8s.io }
show:
  picture:
    name: pipeline
    pipeline:
      gates:
        - label: { en: "Does a NetworkPolicy select the database?", zh-cn: 有 NetworkPolicy 选中数据库吗？ }
          note:
            - { when: { policies: 0 }, text: { en: "No, so everything is allowed", zh-cn: 没有，所以一律放行 } }
            - { en: "Yes, so a connection needs a rule, and it has none", zh-cn: 有，所以连接需要规则允许，而它没有规则 }
        - { label: Pod db, shape: pod, note: "`app=db`" }
      requests:
        - label: Pod web
          shape: pod
          note: "→ `db:3306`"
          at: [{ when: { web.failing: 1 }, is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }, []]
          result:
            - { when: { web.failing: 1 }, is: bad, text: { en: "Timeout: the shop is down", zh-cn: 超时，茶店故障 } }
            - { is: good, text: { en: Connected, zh-cn: 已连接 } }
        - label: Pod blog
          shape: pod
          note: "→ `db:3306`"
          at: [{ when: { blog.failing: 1 }, is: stop, text: { en: Dropped, zh-cn: 被丢弃 } }, []]
          result:
            - { when: { blog.failing: 1 }, is: good, text: { en: "Timeout, as intended", zh-cn: 超时，符合预期 } }
            - { is: bad, text: { en: Wrongly connected, zh-cn: 被误放行 } }
narration:
  - when: { policy: Open }
    text:
      en: The blog reaches the database as easily as the shop does.
      zh-cn: 博客和茶店一样，都能轻松连上数据库。
  - text:
      en: The blog is locked out, and so is the shop.
      zh-cn: 博客被挡在了外面，茶店也一样。
claims:
  - says: The blog is locked out, and so is the shop
    steps: [choose: { policy: Isolated }, wait: 2s, expect: { served: 0, blog.response: timeout, ready: 1, picture.passed: 0/0 }]
  - says: The blog reaches the database
    steps: [choose: { policy: Isolated }, choose: { policy: Open }, wait: 2s, expect: { failed: 0, blog.served: ">0", picture.passed: 2/2 }]
---
apiVersion: v1
kind: Pod
metadata: { name: db, labels: { app: db } }
spec:
  containers: [{ name: app, image: "example.com/db:1" }]
---
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Pod
metadata: { name: blog, labels: { app: blog } }
spec:
  containers: [{ name: app, image: "nginx:1.27" }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db }
spec:
  podSelector: { matchLabels: { app: db } }
  policyTypes: [Ingress]
