# catches: in-vain
# says: nobody-asked
disconnect control-plane-2
sleep 4
reconnect control-plane-2
sleep 2
