# catches: orders
# message: shows-else
kubectl create ingress orders --class=generic --rule=bakery.example/orders=orders:80
