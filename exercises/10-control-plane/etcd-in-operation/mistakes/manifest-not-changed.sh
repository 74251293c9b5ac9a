# catches: dodo
# message: still-gone
ssh control-plane 'crictl exec $(crictl ps -q --name etcd) etcdutl snapshot restore /var/lib/etcd/sunday.db --data-dir=/var/lib/etcd/restored'
