answer order CSI,CRI,CNI
kubectl apply -f scene/pods.yaml
sleep 10
ssh node-1 cp /opt/cni/flannel /opt/cni/bin/flannel
ssh node-3 cat /var/lib/kubelet/config.yaml | ssh node-2 'cat > /var/lib/kubelet/config.yaml'
ssh node-2 systemctl restart kubelet
kubectl patch daemonset disk-csi-node -n kube-system --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
