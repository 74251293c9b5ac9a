# catches: room
# says: still-full
sh scene/etcd.sh del /thermometer --prefix
sh scene/etcd.sh alarm disarm
