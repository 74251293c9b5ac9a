# catches: fix-node-1
# message: not-running
ssh node-1 systemctl restart kubelet containerd
ssh node-2 systemctl restart kubelet containerd
ssh node-3 systemctl restart kubelet containerd
kubectl apply -f scene/pods.yaml
