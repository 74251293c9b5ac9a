# catches: orders
# message: shows-else
kubectl create ingress orders --class=generic --rule=shop.example/orders=orders:80
