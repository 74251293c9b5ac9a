answer how-many 3
kubectl label pod cart invoices monitored=yes
kubectl delete pods -l env=test
kubectl create namespace staging
sleep 2
kubectl run search-api --image=nginx:1.27 -n staging
kubectl wait --for=condition=Ready pod/search-api -n staging --timeout=60s
