apiVersion: kubefold/v1
kind: Promise
mode: words
title:
  en: A typo closes the shop for a minute at most
  zh-cn: 笔误最多让茶店关门一分钟
chart:
  label: { en: The shop, zh-cn: 茶店 }
  good: { en: open, zh-cn: 正常 }
  bad: { en: closed, zh-cn: 无响应 }
also:
  - en: The corrected `shop.conf` reaches the customers
    zh-cn: 改正后的 `shop.conf` 能对顾客生效
  - en: A web server that is lost is replaced by one that works
    zh-cn: 失去的 Web 服务器会由能正常工作的服务器替换
  - en: Every web server runs `nginx` with its usual command
    zh-cn: 每个 Web 服务器都用默认命令运行 `nginx`
  - en: The web servers work with the settings in `shop.conf`
    zh-cn: Web 服务器按 `shop.conf` 中的配置工作
  - en: No Pod has `activeDeadlineSeconds`, and a liveness probe acts within three minutes
    zh-cn: Pod 都没有设置 `activeDeadlineSeconds`，存活探针也都能在三分钟内触发重启
fixed: [shop.conf, web.yaml]
attackHint:
  en: nginx reads its settings only when it starts. What does a new Pod read?
  zh-cn: nginx 只在启动时读取配置。新的 Pod 会读到什么？
hints:
  - en: The typo overwrote the only ConfigMap with working settings. How could the old Pod template keep its own?
    zh-cn: 笔误覆盖了唯一一个配置正确的 ConfigMap。怎样才能让旧的 Pod 模板保留自己的那一份？
  - en: Remove `generatorOptions`, so that each version of the settings gets a name of its own.
    zh-cn: 删掉 `generatorOptions`，让每个版本的配置都有自己的名字。
