answer tolerance 0
sh scene/etcd.sh 1 member add control-plane-3 --peer-urls=https://172.18.0.5:2380 --learner
poweron control-plane-3
sleep 60
sh scene/etcd.sh 1 member promote 26e8d9c7b9b778d
