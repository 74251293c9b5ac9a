id: control-plane/etcd-in-operation
level: fix
minutes: 25
world: { controlPlanes: 1, nodes: 1, seed: 52 }
scene:
  files: [scene/etcd.sh]
  apply: [scene/pricing.yaml, shop/db.yaml, shop/web.yaml, shop/web-service.yaml]
  onNodes:
    control-plane: |
      cd /etc/kubernetes/manifests
      sed -i 's#    - --snapshot-count=10000#    - --quota-backend-bytes=524288\n    - --snapshot-count=10000#' etcd.yaml
      sleep 60
      keys=/etc/kubernetes/pki/etcd
      etcdctl="crictl exec $(crictl ps -q --name etcd) etcdctl --cacert=$keys/ca.crt --cert=$keys/server.crt --key=$keys/server.key"
      $etcdctl snapshot save /var/lib/etcd/nightly.db
      $etcdctl put /telemetry/2025 "$(seq 22000)"
      for hour in $(seq 16); do $etcdctl put /telemetry/today/$hour "$(seq 1300)"; done
  command: kubectl delete configmap/pricing service/db; sleep 40
  verify:
    - { command: kubectl create configmap try, contains: database space exceeded }
    - { absent: { resource: configmaps, name: pricing } }
protect: true
tasks:
  prefix:
    mode: answer
    check: { oneOf: [telemetry, /telemetry, /telemetry/, telemetry/, "/telemetry/*"], message: wrong-prefix }
  writable:
    mode: level
    weight: 2
    check:
      all:
        - { command: ssh control-plane grep -cw quota-backend-bytes=524288 /etc/kubernetes/manifests/etcd.yaml, contains: "1", wholeNumbers: true, message: quota-raised }
        - command: ssh control-plane grep quota-backend-bytes /etc/kubernetes/manifests/etcd.yaml | grep -vw quota-backend-bytes=524288
          contains: quota
          not: true
          message: quota-raised
        - { command: kubectl create configmap grader-write-test, contains: created, message: still-full }
  backup:
    mode: level
    check:
      all:
        # A learner who replaces the data directory has to move both snapshots out of it.
        - command: >-
            ssh control-plane 'test -f /var/lib/etcd/nightly.db && in=/var/lib/etcd || in="/var /root /home /tmp /opt /srv /backup*";
            for file in $(find $in -name pre-restore.db); do etcdutl snapshot status $file -w table; done'
          contains: TOTAL KEYS
          message: no-backup
        - command: >-
            ssh control-plane 'test -f /var/lib/etcd/nightly.db && in=/var/lib/etcd || in="/var /root /home /tmp /opt /srv /backup*";
            old=$(etcdutl snapshot status $(find $in -name nightly.db | head -n 1));
            for file in $(find $in -name pre-restore.db); do new=$(etcdutl snapshot status $file) && [ -n "$old" ] && [ "$new" != "$old" ] && echo "<new>"; done'
          contains: <new>
          message: old-snapshot
  restore:
    mode: level
    weight: 2
    check:
      all:
        - { object: { resource: configmaps, name: pricing }, message: not-restored }
        - object: { resource: configmaps, name: pricing }
          where: { metadata.creationTimestamp: "2026-01-05T09:01:*" }
          message: recreated
        - command: >-
            kubectl create deployment grader-test --image=nginx:1.27 && sleep 15 &&
            kubectl get deployment grader-test -o jsonpath='<{.status.readyReplicas}>'
          contains: <1>
          message: not-working
