# catches: node-2
# message: still-not-ready
poweroff node-2
sleep 5
poweron node-2
