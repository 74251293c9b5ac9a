# catches: create
# message: extra-routes
kubectl create ingress shop -n shop --class=generic --rule='shop.example/products*=products:8080' --rule='shop.example/*=products:8080'
