# catches: green
# message: not-agreed
disconnect control-plane-1; sh scene/etcd.sh 1 put bridge red
sh scene/etcd.sh 2 put bridge green
