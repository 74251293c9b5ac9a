# catches: penguins
# message: shows-else
kubectl create ingress zoo -n zoo --class=generic --rule='zoo.example/penguins=penguins:8080'
