# catches: not-found
# message: shows-else
kubectl create ingress bread --class=generic --rule='bakery.example/bread*=home:80'
