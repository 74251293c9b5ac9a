# catches: create
# message: shows-else
kubectl create ingress shop -n shop --class=generic --rule='shop.example/products=products:8080'
