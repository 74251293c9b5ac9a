# catches: secret
# message: wrong-secret
echo '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"tax-api","namespace":"billing"},"stringData":{"key":"azdmM2E5YzI="}}' | kubectl apply -f -
