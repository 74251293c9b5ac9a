# catches: outer-address
# message: wrong-address
answer outer-address 10.244.1.3
