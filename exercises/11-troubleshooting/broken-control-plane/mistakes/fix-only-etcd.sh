# catches: scheduler
# message: not-scheduled
ssh control-plane sed -i s#etcd/serve.crt#etcd/server.crt# /etc/kubernetes/manifests/etcd.yaml
