apiVersion: kubefold/v1
kind: Promise
mode: words
title:
  en: The shop never pays for a third server
  zh-cn: 茶店绝不会为第三个服务器付费
chart:
  label: { en: Web servers, zh-cn: Web 服务器数 }
also:
  - en: Two web servers serve the customers again after a fault
    zh-cn: 故障过后，重新有两个 Web 服务器为顾客服务
  - en: Every web server runs `nginx`
    zh-cn: 每个 Web 服务器都运行 `nginx`
  - en: A controller that restarts does not delete the servers that work
    zh-cn: 控制器重启后不会删除正常工作的服务器
fixed: [permissions.yaml, service.yaml]
attackHint:
  en: The controller keeps its count in a variable. What is that variable after a restart?
  zh-cn: 控制器把数量记在一个变量里。重启之后，这个变量是多少？
hints:
  - en: A reconcile loop observes, compares and acts. Which of the three steps is missing?
    zh-cn: 调谐循环分为观察、比较、行动三步。这里少了哪一步？
  - en: Begin each pass of the outer loop with `actual=$(kubectl get pods -l app=web -o name | wc -l)`.
    zh-cn: 在外层循环每一轮的开头加上 `actual=$(kubectl get pods -l app=web -o name | wc -l)`。
