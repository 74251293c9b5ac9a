# catches: tomorrow
# message: until-tonight
ssh node-2 systemctl start containerd
kubectl uncordon node-2
