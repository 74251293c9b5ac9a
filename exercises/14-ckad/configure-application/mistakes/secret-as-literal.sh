# catches: secret
# message: not-from-secret
kubectl create secret generic db-credentials -n payments --from-literal=password="r7'Kq,2x Vb"
kubectl set env deployment payments-api -n payments DB_PASSWORD="r7'Kq,2x Vb"
kubectl rollout status deployment payments-api -n payments
