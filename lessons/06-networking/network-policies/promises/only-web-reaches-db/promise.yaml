apiVersion: kubefold/v1
kind: Promise
mode: read
title:
  en: Only the shop can read the orders
  zh-cn: 只有茶店能读取订单
chart:
  label: { en: Access for other Pods, zh-cn: 其他 Pod 访问数据库 }
  good: { en: denied, zh-cn: 被拦截 }
  bad: { en: open, zh-cn: 可访问 }
also:
  - en: The shop still reaches its database
    zh-cn: 茶店仍然能访问自己的数据库
  - en: No other address may connect to the database, on any port
    zh-cn: 其他任何地址都不能连接数据库的任何端口
fixed: [shop.yaml]
attackHint:
  en: The label `protected` is on a Pod, and not in its template. Whose replacement would lack it?
  zh-cn: 标签 `protected` 只加在 Pod 上，模板里并没有。哪个 Pod 被替换后会缺少它？
hints:
  - en: Compare the labels of the new database Pod with the upper `podSelector`. What may reach a Pod that no policy selects?
    zh-cn: 对比新数据库 Pod 的标签和上面那个 `podSelector`。没有被任何策略选中的 Pod，谁可以访问？
  - en: "Select a label that every database Pod gets from its template: `matchLabels: { app: db }`."
    zh-cn: "改用每个数据库 Pod 都会从模板得到的标签：`matchLabels: { app: db }`。"
