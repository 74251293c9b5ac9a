# catches: asleep
# message: until-tonight
ssh node-2 systemctl start kubelet
