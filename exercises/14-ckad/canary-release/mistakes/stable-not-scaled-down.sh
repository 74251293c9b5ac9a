# catches: canary
# message: canary-replicas
sed '/^---/,$d; s/name: storefront /name: storefront-canary /; s/stable/canary/g; s/storefront v1/storefront v2/; s/replicas: 8/replicas: 2/' scene/storefront.yaml > canary.yaml
kubectl apply -f canary.yaml
