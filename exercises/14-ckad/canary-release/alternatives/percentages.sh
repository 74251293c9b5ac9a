sed '/^---/,$d; s/name: storefront /name: storefront-canary /; s/stable/canary/g; s/storefront v1/storefront v2/; s/replicas: 8/replicas: 2/' scene/storefront.yaml > canary.yaml
sed -i 's/replicas: 8/replicas: 6/; s/maxSurge: 0/maxSurge: 10%/; s/50%/10%/' scene/storefront.yaml
kubectl apply -f scene/storefront.yaml
sleep 10
kubectl apply -f canary.yaml
