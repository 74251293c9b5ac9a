leader=$(sh scene/members.sh | grep true | cut -c 15)
disconnect control-plane-$leader; sh scene/etcd.sh $leader put bridge red  # exit 1
sleep 3
reconnect control-plane-$leader
sleep 3
sh scene/etcd.sh $leader put bridge green
sleep 1
answer safe 6
answer alone --consistency s
