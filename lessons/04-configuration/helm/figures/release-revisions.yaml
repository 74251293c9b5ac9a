apiVersion: kubefold/v1
kind: Figure
title: { en: The revisions of a release, zh-cn: release 的修订版本 }
cluster:
  setup:
    - helm repo add kubefold https://charts.kubefold.example
    - helm install sale kubefold/page --set replicas=2
duration: 10s
speed: 2
buttons:
  - name: upgrade
    label: { en: Upgrade to a bad image, zh-cn: 升级到错误的镜像 }
    steps: [helm upgrade sale kubefold/page --reuse-values --set image.tag=9.9]
    restart: true
  - name: rollback
    label: { en: Roll back, zh-cn: 回滚 }
    steps: [helm rollback sale 1]
    waitFor: { current: 2 }
readings:
  current: { resource: secrets, labels: { status: deployed }, path: metadata.labels.version }
show:
  picture:
    name: store
    live: false
    store:
      shape: records
      values:
        history: "helm history sale -o json | jq -r '.[] | \"\\(.revision) \\(.status) \\(.description)\"' | while read n status why; do echo \"sale.v$n|$why|$(helm get manifest sale --revision $n | grep -o 'nginx:[0-9.]*')|$status\"; done"
      label: { en: One Secret for each revision, zh-cn: 每个修订版本一个 Secret }
      revisions: history
      next: [{ when: { current: <3 }, text: { en: The next upgrade or rollback, zh-cn: 下一次升级或回滚 } }]
      keys:
        - { label: { en: Made by, zh-cn: 来源 } }
        - { label: { en: Image, zh-cn: 镜像 } }
        - { label: { en: Status, zh-cn: 状态 } }
      readers:
        - label: Helm
          shape: user
          gets:
            - { when: { current: 1 }, text: { en: "installed the chart: saved revision 1", zh-cn: 安装了 Chart：保存为修订版本 1 } }
            - when: { after: upgrade }
              text: { en: "reads the last values, changes the image: saves revision {current}", zh-cn: "读取上次的值并修改镜像：保存为修订版本 {current}" }
            - text: { en: "reads revision 1, applies it again: saves revision {current}", zh-cn: "读取修订版本 1 并重新应用：保存为修订版本 {current}" }
narration:
  - when: { after: start }
    text: { en: Helm has saved the installation as revision 1., zh-cn: Helm 把这次安装保存为修订版本 1。 }
  - when: { after: upgrade }
    text: { en: "Helm saves revision 2 without waiting for its Pod, which cannot pull this image.", zh-cn: Helm 不等 Pod 就绪，就保存了修订版本 2，而这个镜像根本拉取不到。 }
  - text: { en: "The rollback is revision 3, with the content of revision 1.", zh-cn: 回滚产生了修订版本 3，内容与修订版本 1 相同。 }
claims:
  - says: Helm marked it deployed, although its Pod cannot even pull the image
    steps: [press: upgrade, finish, expect: { current: 2, pods: 3, ready: 2, statuses: "*Image*" }]
  - says: It made revision 3
    steps: [press: upgrade, press: rollback, finish, expect: { current: 3, pods: 2, ready: 2 }]
