# catches: replicated
# message: not-replicated
disconnect control-plane-1; sh scene/etcd.sh 1 put release blue
sh scene/etcd.sh 2 put release green
