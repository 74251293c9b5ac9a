# catches: conductor
# says: no-answer
ssh control-plane systemctl restart kubelet
sleep 40
