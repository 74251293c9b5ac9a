answer how-many three
kubectl label pods --all monitored=yes
kubectl label pod search-api checkout monitored-
kubectl delete pod wishlist indexer refunds
kubectl create namespace staging
kubectl config set-context --current --namespace=staging
sleep 2
kubectl run search-api --image=nginx:1.27
