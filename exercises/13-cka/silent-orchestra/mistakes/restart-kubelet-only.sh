# catches: conductor
# message: no-answer
ssh control-plane systemctl restart kubelet
