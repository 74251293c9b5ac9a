# catches: penguins
# message: other-pages
kubectl create ingress zoo -n zoo --class=generic --rule='zoo.example/penguins*=penguins:8080' --rule='zoo.example/*=penguins:8080'
