scene:
  apply: [scene/web.yaml]
  onNodes:
    control-plane: |
      cd /etc/kubernetes/manifests
      sed -i 's#    - --snapshot-count=10000#    - --quota-backend-bytes=524288\n    - --snapshot-count=10000#' etcd.yaml
      sleep 60
      keys=/etc/kubernetes/pki/etcd
      etcdctl="crictl exec $(crictl ps -q --name etcd) etcdctl --cacert=$keys/ca.crt --cert=$keys/server.crt --key=$keys/server.key"
      $etcdctl endpoint status
      $etcdctl put /load-test/baseline "$(seq 22000)"
      for run in $(seq 16); do $etcdctl put /load-test/runs/$run "$(seq 1300)"; done
