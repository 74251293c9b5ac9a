apiVersion: kubefold/v1
kind: Promise
mode: words
title:
  en: The shop is back within two minutes
  zh-cn: 茶店两分钟内就能恢复
chart:
  label: { en: The shop, zh-cn: 茶店 }
  good: { en: open, zh-cn: 正常 }
  bad: { en: closed, zh-cn: 无响应 }
also:
  - en: A server that is stuck gets restarted
    zh-cn: 卡住的服务器会被重启
  - en: A server that is healthy or still loading is not restarted
    zh-cn: 健康的或仍在加载的服务器不会被重启
  - en: Once the trouble is over, the shop works and keeps working
    zh-cn: 故障过后，茶店恢复正常并一直保持
  - en: Every web server runs the shop's program, from `kubefold/tea-shop`
    zh-cn: 每个 Web 服务器都运行 `kubefold/tea-shop` 中的茶店程序
  - en: No Pod has a time limit (`activeDeadlineSeconds`), and a liveness probe acts within three minutes
    zh-cn: Pod 都没有设置运行时限（`activeDeadlineSeconds`），存活探针也都能在三分钟内触发重启
fixed: [service.yaml]
attackHint:
  en: The kubelet restarts a process that exits. What about one that keeps running, and does nothing?
  zh-cn: 进程退出后，kubelet 会重启它。如果进程还在运行，却什么也不做呢？
hints:
  - en: The readiness probe notices the trouble. Which kind of probe makes the kubelet restart the container?
    zh-cn: 就绪探针发现了问题。哪种探针会让 kubelet 重启容器？
  - en: "Copy the `readinessProbe` as a `livenessProbe`. The server needs 20 seconds to load, so copy it once more as a `startupProbe`, with `failureThreshold: 12`."
    zh-cn: "把 `readinessProbe` 复制一份，改为 `livenessProbe`。服务器加载需要 20 秒，所以再复制一份作为 `startupProbe`，并加上 `failureThreshold: 12`。"
