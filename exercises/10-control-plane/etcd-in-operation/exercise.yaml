id: control-plane/etcd-in-operation
level: fix
minutes: 25
world: { controlPlanes: 1, nodes: 1, seed: 52 }
scene:
  files: [scene/etcd.sh]
  apply: [scene/museum.yaml]
  onNodes:
    control-plane: |
      cd /etc/kubernetes/manifests
      sed -i 's#    - --snapshot-count=10000#    - --quota-backend-bytes=524288\n    - --snapshot-count=10000#' etcd.yaml
      sleep 60
      keys=/etc/kubernetes/pki/etcd
      etcdctl="crictl exec $(crictl ps -q --name etcd) etcdctl --cacert=$keys/ca.crt --cert=$keys/server.crt --key=$keys/server.key"
      $etcdctl snapshot save /var/lib/etcd/sunday.db
      $etcdctl put /thermometer/2025 "$(seq 22000)"
      for hour in $(seq 16); do $etcdctl put /thermometer/today/$hour "$(seq 1300)"; done
  command: kubectl delete configmap catalogue
  verify:
    - { command: kubectl create configmap try, contains: database space exceeded }
    - { absent: { resource: configmaps, name: catalogue } }
protect: true
tasks:
  culprit:
    mode: answer
    check: { oneOf: [thermometer, /thermometer, /thermometer/], message: belongs-there }
  room:
    mode: level
    weight: 2
    check:
      all:
        - { command: ssh control-plane grep -cw quota-backend-bytes=524288 /etc/kubernetes/manifests/etcd.yaml, contains: "1", message: quota-raised }
        - command: ssh control-plane grep quota-backend-bytes /etc/kubernetes/manifests/etcd.yaml | grep -vw quota-backend-bytes=524288
          contains: quota
          not: true
          message: quota-raised
        - { command: kubectl create configmap grader-write-test, contains: created, message: still-full }
  copy:
    mode: level
    check:
      all:
        - { command: ssh control-plane 'etcdutl snapshot status /var/lib/etcd/tonight.db -w table', contains: TOTAL KEYS, message: no-copy }
        - command: for file in sunday.db tonight.db; do ssh control-plane etcdutl snapshot status /var/lib/etcd/$file; done | uniq | wc -l
          contains: "2"
          message: old-snapshot
  dodo:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: catalogue }, message: still-gone }
        - object: { resource: configmaps, name: catalogue }
          where: { metadata.creationTimestamp: "2026-01-05T09:01:*" }
          message: another-one
