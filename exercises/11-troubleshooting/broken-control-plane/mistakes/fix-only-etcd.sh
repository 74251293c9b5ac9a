# catches: scheduler
# message: nobody-places
ssh control-plane sed -i s#etcd/serve.crt#etcd/server.crt# /etc/kubernetes/manifests/etcd.yaml
sleep 120
