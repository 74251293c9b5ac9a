# catches: gateway
# message: not-next
answer gateway 172.18.0.4
