# catches: dns-name
# message: wrong-name
answer dns-name cart-api
