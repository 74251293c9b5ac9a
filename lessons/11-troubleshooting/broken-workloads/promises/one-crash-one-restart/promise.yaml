apiVersion: kubefold/v1
kind: Promise
mode: words
title:
  en: No crash loop keeps the shop closed
  zh-cn: 茶店不会因崩溃循环而一直关门
chart:
  label: { en: Restarts of a container, zh-cn: 容器重启次数 }
also:
  - en: Customers see the list of teas again after the faults
    zh-cn: 故障过后，顾客能重新看到茶品列表
  - en: Every web server runs the shop's program, from `kubefold/tea-shop`
    zh-cn: 每个 Web 服务器都运行 `kubefold/tea-shop` 中的茶店程序
  - en: No Pod has a time limit (`activeDeadlineSeconds`), and a liveness probe acts within three minutes
    zh-cn: Pod 都没有设置运行时限（`activeDeadlineSeconds`），存活探针也都能在三分钟内触发重启
fixed: [service.yaml]
attackHint:
  en: A new Pod always works. Which fault starts a new container in the old Pod?
  zh-cn: 新 Pod 总是正常的。哪种故障会在旧 Pod 里启动新容器？
hints:
  - en: Press “Test the repair” with the files unchanged. In the run that fails, choose “More” to open the terminal, and run `kubectl logs deployment/web` after the crash. Why is that file still there?
    zh-cn: 先不修改文件，直接按“测试修复”。在失败的那次运行中选择“更多”打开终端，等容器崩溃之后运行 `kubectl logs deployment/web`。那个文件为什么还在？
  - en: An `emptyDir` outlives the container, and so does the lock file in it. Mount the volume at `/var/shop/cache`, so that it keeps only the cache.
    zh-cn: "`emptyDir` 比容器活得久，里面的锁文件也一样。把卷挂载到 `/var/shop/cache`，让它只保留缓存。"
