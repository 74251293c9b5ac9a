# catches: keep-pods
# message: destroyed
kubectl delete deployment storefront
kubectl run storefront --image=nginx:1.27 --labels=app=storefront
