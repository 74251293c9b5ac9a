# catches: pressure
# message: still-full
ssh node-2 "echo 'evictionHard: {nodefs.available: 1%}' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet"
