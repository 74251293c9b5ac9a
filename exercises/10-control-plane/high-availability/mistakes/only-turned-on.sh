# catches: second
# says: dark-without-2
poweron control-plane-3
sleep 60
