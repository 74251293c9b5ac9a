# catches: opens
# message: references-changed
kubectl create secret generic till --from-literal=password=swordfish
kubectl create configmap menu-settings --from-literal=language=en
kubectl set env deployment/menu LANGUAGE=en
