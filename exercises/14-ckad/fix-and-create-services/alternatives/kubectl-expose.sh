kubectl delete service cart -n shop
kubectl expose deployment cart -n shop --port=80 --target-port=7070
kubectl expose deployment search -n shop --type=NodePort --port=8080 --target-port=5678
kubectl patch service search -n shop -p '{"spec":{"ports":[{"port":8080,"nodePort":30200}]}}'
kubectl get service cart -n shop --no-headers | awk '{print $3}' > cart-ip.txt
