leader=$(sh scene/members.sh | grep true | cut -d ' ' -f 1)
other=$(sh scene/members.sh | grep -m 1 false | cut -d ' ' -f 1)
disconnect $leader $other
sleep 4
reconnect $leader $other
sleep 2
sh scene/etcd.sh 1 move-leader 26e8d9c7b9b778d --endpoints=https://172.18.0.3:2379,https://172.18.0.4:2379,https://172.18.0.5:2379
sleep 1
answer cannot-win A
answer five-members 2
answer four-members 1
