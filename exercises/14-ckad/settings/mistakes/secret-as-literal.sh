# catches: yeast
# message: told-to-everybody
kubectl create secret generic secrets -n bakery --from-literal=yeast="grandma's, since 1931"
kubectl set env deployment oven -n bakery YEAST="grandma's, since 1931"
kubectl rollout status deployment oven -n bakery
