answer how-many three
kubectl label pods --all loan=yes
kubectl label pod atlas sagas loan-
kubectl delete pod fables globe songs
kubectl create namespace archive
kubectl config set-context --current --namespace=archive
sleep 2
kubectl run atlas --image=nginx:1.27
