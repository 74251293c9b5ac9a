# catches: postman
# message: house-number
kubectl set env deployment/postman -n town TO=$(kubectl get service baker -n village -o jsonpath='{.spec.clusterIP}')
