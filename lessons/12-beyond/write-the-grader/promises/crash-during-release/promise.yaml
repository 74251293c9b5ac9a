apiVersion: kubefold/v1
kind: Promise
mode: write
title:
  en: The shop stays open during a release
  zh-cn: 发布期间茶店照常营业
chart:
  label: { en: Ready web servers, zh-cn: 就绪的 Web 服务器数 }
also:
  - en: Customers get version 1.5 only with the release
    zh-cn: 发布之前，顾客不会用到 1.5 版
  - en: Between releases, the shop pays for at most three Pods
    zh-cn: 不发布时，茶店最多只为三个 Pod 付费
  - en: The release finishes within five minutes
    zh-cn: 发布在五分钟内完成
  - en: Customers are sent only to servers that have loaded
    zh-cn: 顾客只会被送到已经加载完的服务器
  - en: Once the trouble is over, the shop works and keeps working
    zh-cn: 故障过后，茶店恢复正常并一直保持
  - en: Every web server runs the shop's program, from `kubefold/tea-shop`
    zh-cn: 每个 Web 服务器都运行 `kubefold/tea-shop` 中的茶店程序
  - en: No Pod has `activeDeadlineSeconds`, and a liveness probe acts within three minutes
    zh-cn: Pod 都没有设置 `activeDeadlineSeconds`，存活探针也都能在三分钟内触发重启
fixed: [service.yaml]
conditionHint:
  en: "`pods.labelled('app=web')` lists the web servers. `.ready()` keeps the ready ones, and `.size()` counts them."
  zh-cn: "`pods.labelled('app=web')` 列出 Web 服务器，`.ready()` 只保留就绪的，`.size()` 给出数量。"
attackHint:
  en: Find a moment of the release at which only one Pod is ready, and crash that Pod.
  zh-cn: 在发布过程中找一个只有一个 Pod 就绪的时刻，让那个 Pod 崩溃。
hints:
  - en: Two of the three replicas are there in case of crashes. Who else is allowed to take them away?
    zh-cn: 三个副本中有两个是为崩溃准备的。还有谁可以把它们拿走？
  - en: "Start each new Pod before an old one stops: `maxSurge: 1` and `maxUnavailable: 0`."
    zh-cn: "先启动新 Pod，再停止旧 Pod：设置 `maxSurge: 1` 和 `maxUnavailable: 0`。"
