kubectl create ingress shop -n shop --class=generic --rule='shop.example/products/*=products:8080'
kubectl delete ingress checkout -n shop
kubectl create ingress checkout -n shop --class=generic --rule='checkout.shop.example/*=checkout:80'
