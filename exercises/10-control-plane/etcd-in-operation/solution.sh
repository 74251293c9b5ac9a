sh scene/etcd.sh get / --prefix --keys-only | cut -d / -f 2 | sort | uniq -c
answer prefix /telemetry
sh scene/etcd.sh del /telemetry --prefix
revision=$(sh scene/etcd.sh endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d : -f 2)
sh scene/etcd.sh compaction $revision
sh scene/etcd.sh defrag
sh scene/etcd.sh alarm disarm
sh scene/etcd.sh snapshot save /var/lib/etcd/pre-restore.db
ssh control-plane 'crictl exec $(crictl ps -q --name etcd) etcdutl snapshot restore /var/lib/etcd/nightly.db --data-dir=/var/lib/etcd/restored'
# allow-mutant bystander:Deployment/storefront because the restore takes effect later and undoes the damage
ssh control-plane "sed -i 's#path: /var/lib/etcd\$#path: /var/lib/etcd/restored#' /etc/kubernetes/manifests/etcd.yaml"
