# catches: key
# message: no-key
echo '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"radio","namespace":"bay"},"stringData":{"key":"a2VlbA=="}}' | kubectl apply -f -
