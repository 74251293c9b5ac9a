leader=$(sh scene/members.sh | grep true | cut -c 15)
sh scene/etcd.sh $leader move-leader $(sh scene/etcd.sh 1 member list | grep control-plane-3 | cut -d , -f 1)
sleep 2
disconnect control-plane-3 control-plane-1
sleep 5
reconnect control-plane-3 control-plane-1
sleep 3
answer cannot-win a
answer five-members two
answer four-members one
