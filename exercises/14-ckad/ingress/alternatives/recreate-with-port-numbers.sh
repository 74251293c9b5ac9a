kubectl create ingress zoo -n zoo --class=generic --rule='zoo.example/penguins/*=penguins:8080'
kubectl delete ingress tickets -n zoo
kubectl create ingress tickets -n zoo --class=generic --rule='tickets.zoo.example/*=tickets:80'
