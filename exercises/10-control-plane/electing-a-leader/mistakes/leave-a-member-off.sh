# catches: transfer
# message: not-all-follow
poweroff control-plane-1
sleep 3
sh scene/etcd.sh 2 move-leader 26e8d9c7b9b778d
