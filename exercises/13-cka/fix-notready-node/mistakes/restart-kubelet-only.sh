# catches: ready
# message: not-ready
ssh node-2 systemctl restart kubelet
kubectl uncordon node-2
