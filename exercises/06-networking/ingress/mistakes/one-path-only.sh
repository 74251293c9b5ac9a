# catches: other-paths
# message: shows-else
kubectl create ingress products --class=generic --rule='shop.example/products*=storefront:80'
