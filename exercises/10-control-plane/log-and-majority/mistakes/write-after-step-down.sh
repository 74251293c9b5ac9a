# catches: undone
# message: nothing-undone
disconnect control-plane-1
sleep 5
sh scene/etcd.sh 1 put bridge red
sh scene/etcd.sh 2 put bridge green
reconnect control-plane-1
