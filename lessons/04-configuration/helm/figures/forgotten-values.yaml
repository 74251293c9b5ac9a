apiVersion: kubefold/v1
kind: Figure
title: { en: An upgrade with one value, zh-cn: 只带一个值的升级 }
cluster:
  setup:
    - helm repo add kubefold https://charts.kubefold.example
    - helm install sale kubefold/page --set replicas=3
duration: 24s
speed: 4
buttons:
  - name: set
    label: { en: Set the title, zh-cn: 修改标题 }
    steps: [helm upgrade sale kubefold/page --set title=Sale]
    restart: true
  - name: reuse
    label: { en: "Set it, and reuse values", zh-cn: 修改并沿用旧值 }
    steps: [helm upgrade sale kubefold/page --set title=Sale --reuse-values]
    restart: true
readings:
  wanted: { resource: deployments.apps, name: sale-page, path: spec.replicas }
show:
  picture:
    name: pipeline
    live: false
    pipeline:
      values:
        default: helm show values kubefold/page | grep '^replicas:'
        installed: helm get values sale --revision 1 | grep '^replicas:'
        kept: helm get values sale --revision 2 | grep '^replicas:'
        title: helm get values sale --revision 2 | grep '^title:'
      gates:
        - { label: { en: The chart's defaults, zh-cn: Chart 的默认值 } }
        - { label: { en: The last revision's values, zh-cn: 上个修订版本的值 } }
        - { label: "`--set`" }
      requests:
        - { label: "`helm install`", shape: user, at: ["`{default}`", { is: skip }, "`{installed}`"], result: "`{installed}`" }
        - label: "`helm upgrade`"
          shape: user
          at:
            - [{ when: { after: start }, is: unreached }, "`{default}`"]
            - [{ when: { kept: replicas* }, text: "`{kept}`" }, { is: skip, text: { en: not used, zh-cn: 未使用 } }]
            - "`{title}`"
          result:
            - { when: { after: start }, text: { en: not run yet, zh-cn: 尚未运行 } }
            - { when: { wanted: <3 }, is: bad, text: "`replicas: {wanted}`" }
            - { is: good, text: "`replicas: {wanted}`" }
narration:
  - when: { after: start }
    text: { en: The release was installed with three replicas., zh-cn: 安装这个 release 时指定了三个副本。 }
  - when: { after: set }
    text: { en: "The upgrade starts from the chart's defaults, which have one replica.", zh-cn: 升级从 Chart 的默认值算起，而默认只有一个副本。 }
  - text: { en: "The upgrade starts from the release's values, and keeps three replicas.", zh-cn: 升级从 release 当前的值算起，三个副本得以保留。 }
claims:
  - says: lost two of our three replicas
    steps: [expect: { ready: 3 }, press: set, finish, expect: { wanted: 1, ready: 1 }]
  - says: the second button kept all three
    steps: [press: reuse, finish, expect: { wanted: 3, ready: 3 }]
