# catches: fix-shop
# message: relabelled
kubectl label pods -l app=shop app=$(kubectl get service shop -o jsonpath='{.spec.selector.app}') --overwrite
