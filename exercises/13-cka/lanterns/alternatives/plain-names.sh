kubectl get crd | grep sea.example.com | cut -d ' ' -f 1 > kinds.txt
kubectl explain lanterns.spec.rhythm --api-version=sea.example.com/v1 > rhythm.txt
echo '{"apiVersion":"sea.example.com/v1","kind":"Lantern","metadata":{"name":"north-pier"},"spec":{"colour":"green","rhythm":[2,6]}}' | kubectl apply -f -
