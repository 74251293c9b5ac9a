# catches: in-vain
# message: nobody-asked
disconnect control-plane-2
sleep 4
reconnect control-plane-2
sleep 2
