apiVersion: kubefold/v1
kind: Figure
title: { en: Deleting the claim, zh-cn: 删除 PVC }
cluster: { addOns: [disk-driver] }
warmUp: 20s
duration: 16s
speed: 4
prepare:
  - kubectl exec $POD -- sh -c 'echo order 42 > /data/order'
settings:
  - name: policy
    label: { en: A released volume, zh-cn: 失去 PVC 的卷 }
    object: StorageClass/orders
    field: reclaimPolicy
    options:
      - { label: { en: Is kept, zh-cn: 保留卷 }, value: Retain }
      - { label: { en: Is deleted, zh-cn: 删除卷 }, value: Delete }
    restart: true
buttons:
  - name: delete
    label: { en: Delete the claim, zh-cn: 删除 PVC }
    steps: [kubectl delete pvc orders --wait=false]
    restart: true
    undo:
      label: { en: Delete the Pod too, zh-cn: 删除 Pod }
      final: true
      steps: [kubectl delete pod $POD --wait=false]
show:
  picture: { name: volumes, options: { subject: order } }
  actors:
    - { name: claim-protection-controller, acts: [unprotect-claim] }
    - { name: volume-controller, acts: [release-volume] }
    - { name: provisioner, acts: [delete-volume] }
  code: false
narration:
  - when: { picture.claim: Bound }
    text:
      en: The Pod uses the claim, which is bound to a network disk.
      zh-cn: Pod 正在使用 PVC，PVC 绑定着一块网络磁盘。
  - when: { picture.claim: Terminating }
    text:
      en: The claim is only marked for deletion, as long as a Pod still uses it.
      zh-cn: 只要还有 Pod 在使用，PVC 就只是被标记为待删除。
  - when: { picture.volumes: Bound }
    text:
      en: The Pod has gone, so the claim goes too.
      zh-cn: Pod 已经消失，PVC 也随之被删除。
  - when: { policy: Is deleted, picture.volumes: Released }
    text:
      en: The volume is `Released`, and its reclaim policy is `Delete`.
      zh-cn: 卷变为 `Released`，而它的回收策略是 `Delete`。
  - when: { policy: Is kept, picture.contents: order 42 }
    text:
      en: The volume is `Released`, and keeps its data. The Deployment's new Pod waits for the missing claim.
      zh-cn: 卷变为 `Released`，数据仍然保留。Deployment 新建的 Pod 在等待已不存在的 PVC。
  - text:
      en: The volume is deleted with every order on it. The Deployment's new Pod waits for the missing claim.
      zh-cn: 卷连同其中的所有订单都被删除。Deployment 新建的 Pod 在等待已不存在的 PVC。
claims:
  - says: The volume is Released
    steps:
      - press: delete
      - finish
      - expect: { picture.claim: Terminating, ready: 1 }
      - press: delete
      - finish
      - expect: { picture.volumes: Released, pending: 1, picture.contents: order 42 }
  - says: The volume is deleted
    steps:
      - choose: { policy: Is deleted }
      - press: delete
      - press: delete
      - finish
      - expect: { picture.volumes: "", pending: 1 }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: orders }
provisioner: disk.csi.example.com
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: orders }
spec:
  storageClassName: orders
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          volumeMounts: [{ name: orders, mountPath: /data }]
      volumes: [{ name: orders, persistentVolumeClaim: { claimName: orders } }]
