apiVersion: kubefold/v1
kind: Promise
mode: read
title:
  en: The shop stays open during maintenance
  zh-cn: 维护期间茶店照常营业
chart:
  label: { en: Ready web servers, zh-cn: 就绪的 Web 服务器数 }
also:
  - en: No budget blocks the maintenance for good
    zh-cn: 没有哪个干扰预算会永远挡住维护
  - en: No web server stays on a drained node, or returns to it
    zh-cn: 没有 Web 服务器会留在或回到被腾空的节点上
  - en: An evicted web server can start on the other node
    zh-cn: 被驱逐的 Web 服务器能在另一个节点上启动
  - en: Customers are sent only to servers that have loaded
    zh-cn: 顾客只会被送到已经加载完的服务器
  - en: Once the trouble is over, the shop works and keeps working
    zh-cn: 故障过后，茶店恢复正常并一直保持
  - en: Every web server runs the shop's program, from `kubefold/tea-shop`
    zh-cn: 每个 Web 服务器都运行 `kubefold/tea-shop` 中的茶店程序
  - en: No Pod has `activeDeadlineSeconds`, and a liveness probe acts within three minutes
    zh-cn: Pod 都没有设置 `activeDeadlineSeconds`，存活探针也都能在三分钟内触发重启
fixed: [service.yaml]
attackHint:
  en: Drain one node. While its Pod is being replaced, how many web servers are left?
  zh-cn: 先腾空一个节点。在它的 Pod 被替换期间，还剩几个 Web 服务器？
hints:
  - en: A drain asks the API server before each eviction. Which object makes the API server say "not yet"?
    zh-cn: 腾空节点时，每次驱逐都要先问 API 服务器。哪种对象能让 API 服务器回答“现在不行”？
  - en: A crash does not ask. How many ready Pods must a drain leave, so that one of them may still crash?
    zh-cn: 崩溃可不会先问。腾空节点时要留下几个就绪的 Pod，才经得起其中一个崩溃？
  - en: "Run three replicas. After a line with `---`, add a PodDisruptionBudget (`policy/v1`) with `minAvailable: 2` and the selector of the Deployment."
    zh-cn: "运行三个副本。加一行 `---`，再写一个 PodDisruptionBudget（`policy/v1`），设置 `minAvailable: 2`，选择算符与 Deployment 的相同。"
