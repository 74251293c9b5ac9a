apiVersion: kubefold/v1
kind: Promise
mode: words
title:
  en: Only one database writes the orders
  zh-cn: 只有一个数据库在写订单
chart:
  label: { en: Running databases, zh-cn: 运行中的数据库数 }
also:
  - en: Once the trouble is over, the database works and keeps working
    zh-cn: 故障过后，数据库恢复正常并一直保持
  - en: The database gets its 15 seconds to save the orders
    zh-cn: 数据库有 15 秒的时间来保存订单
  - en: The database runs the shop's program, from `kubefold/tea-shop-db`
    zh-cn: 数据库运行的是 `kubefold/tea-shop-db` 中的程序
  - en: No Pod has `activeDeadlineSeconds`, and a liveness probe acts within three minutes
    zh-cn: Pod 都没有设置 `activeDeadlineSeconds`，存活探针也都能在三分钟内触发重启
fixed: [service.yaml]
attackHint:
  en: The database needs 15 seconds to shut down. Which fault makes it shut down, and who waits for that?
  zh-cn: 数据库关闭需要 15 秒。哪种故障会让它开始关闭？又有谁会等它关完？
hints:
  - en: A ReplicaSet stops counting a Pod as soon as its deletion begins. Which controller waits until the Pod is gone?
    zh-cn: Pod 一开始删除，ReplicaSet 就不再把它计算在内。哪种控制器会等到 Pod 彻底消失？
  - en: "Change the `kind` to `StatefulSet`, and add `serviceName: db` to its `spec`."
    zh-cn: "把 `kind` 改为 `StatefulSet`，并在 `spec` 中加上 `serviceName: db`。"
