# catches: room
# message: still-full
sh scene/etcd.sh del /thermometer --prefix
sh scene/etcd.sh alarm disarm
