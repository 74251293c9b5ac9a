# catches: persistent
# message: not-enabled
ssh node-2 systemctl start containerd
kubectl uncordon node-2
