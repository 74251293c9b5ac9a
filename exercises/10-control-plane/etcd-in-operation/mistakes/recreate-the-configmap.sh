# catches: dodo
# message: another-one
sh scene/etcd.sh del /thermometer --prefix
revision=$(sh scene/etcd.sh endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d : -f 2)
sh scene/etcd.sh compaction $revision
sh scene/etcd.sh defrag
sh scene/etcd.sh alarm disarm
kubectl apply -f scene/museum.yaml
