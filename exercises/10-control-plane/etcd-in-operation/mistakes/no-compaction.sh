# catches: writable
# message: still-full
sh scene/etcd.sh del /telemetry --prefix
sh scene/etcd.sh alarm disarm
