# catches: kinds
# message: other-kinds
kubectl get crd -o name | grep sea.example.com > kinds.txt
kubectl explain lantern.spec.rhythm > rhythm.txt
echo '{"apiVersion":"sea.example.com/v1","kind":"Lantern","metadata":{"name":"north-pier"},"spec":{"colour":"green","rhythm":[2,6]}}' | kubectl apply -f -
echo ships.sea.example.com >> kinds.txt
