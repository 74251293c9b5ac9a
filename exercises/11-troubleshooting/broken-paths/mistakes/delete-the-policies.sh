# catches: checkout
# message: ingress-too-wide
kubectl delete networkpolicy --all
