# catches: gateway
# message: wrong-gateway
answer gateway 172.18.0.4
