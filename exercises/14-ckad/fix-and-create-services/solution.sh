kubectl patch service cart -n shop -p '{"spec":{"selector":{"stable":null},"ports":[{"port":80,"targetPort":"http"}]}}'
kubectl create service nodeport search -n shop --tcp=8080:5678 --node-port=30200
kubectl set selector service search -n shop app=search
kubectl get service cart -n shop -o jsonpath='{.spec.clusterIP}' > cart-ip.txt
