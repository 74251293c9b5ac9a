# catches: restore
# message: not-restored
ssh control-plane 'crictl exec $(crictl ps -q --name etcd) etcdutl snapshot restore /var/lib/etcd/nightly.db --data-dir=/var/lib/etcd/restored'
