# catches: mtu
# message: wrong-mtu
answer mtu 1500
