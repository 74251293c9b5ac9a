answer file /var/log/exporter/debug.log
ssh node-2 ': > /var/log/exporter/debug.log; systemctl restart kubelet'
kubectl delete pods -l app=reports
