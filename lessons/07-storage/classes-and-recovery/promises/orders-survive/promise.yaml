apiVersion: kubefold/v1
kind: Promise
mode: read
title:
  en: Orders survive any restart
  zh-cn: 无论怎样重启，订单都不会丢失
chart:
  label: { en: The orders, zh-cn: 订单数据 }
  good: { en: safe, zh-cn: 完好 }
  bad: { en: lost, zh-cn: 已丢失 }
also:
  - en: A customer can see their order again within 90 seconds
    zh-cn: 顾客在 90 秒内就能重新看到自己的订单
  - en: A drain can still empty its node
    zh-cn: 节点仍然能被腾空
  - en: "A claim asks for storage that this cluster has: `disk`, `local-path` or a directory of a node, on one node at a time"
    zh-cn: PVC 申请的是这个集群现有的存储：`disk`、`local-path` 或节点上的目录，且同一时间只供一个节点使用
  - en: Once the trouble is over, the database works and keeps working
    zh-cn: 故障过后，数据库恢复正常并一直保持
  - en: The database runs the shop's program, from `kubefold/tea-shop-db`
    zh-cn: 数据库运行的是 `kubefold/tea-shop-db` 中的程序
  - en: No Pod has `activeDeadlineSeconds`, and a liveness probe acts within three minutes
    zh-cn: Pod 都没有设置 `activeDeadlineSeconds`，存活探针也都能在三分钟内触发重启
fixed: [service.yaml]
attackHint:
  en: The orders are in a directory of one node. Make the database start on the other.
  zh-cn: 订单保存在某个节点的目录里。想办法让数据库在另一个节点上启动。
hints:
  - en: Which kind of storage can follow a Pod to another node? This cluster has the StorageClasses `local-path` and `disk`.
    zh-cn: 哪种存储能跟着 Pod 去另一个节点？这个集群有 `local-path` 和 `disk` 两个 StorageClass。
  - en: "After a line with `---`, add a PersistentVolumeClaim `orders` with `storageClassName: disk`. Replace the `hostPath` with `persistentVolumeClaim: { claimName: orders }`."
    zh-cn: "加一行 `---`，再写一个名为 `orders` 的 PersistentVolumeClaim，设置 `storageClassName: disk`。把 `hostPath` 换成 `persistentVolumeClaim: { claimName: orders }`。"
