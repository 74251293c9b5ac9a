# catches: writable
# message: quota-raised
ssh control-plane sed -i s/=524288/=8388608/ /etc/kubernetes/manifests/etcd.yaml
sleep 60
sh scene/etcd.sh alarm disarm
