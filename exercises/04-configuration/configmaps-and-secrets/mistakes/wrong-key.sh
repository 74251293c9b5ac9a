# catches: language
# message: no-language
kubectl create secret generic till --from-literal=password=swordfish
kubectl create configmap menu-settings --from-literal=LANGUAGE=en
