# catches: overwritten
# message: no-conflict
disconnect control-plane-1
sleep 5
sh scene/etcd.sh 1 put release blue
sh scene/etcd.sh 2 put release green
reconnect control-plane-1
