kubectl delete service fish -n market
kubectl expose deployment fish -n market --port=80 --target-port=7070
kubectl expose deployment flowers -n market --type=NodePort --port=8080 --target-port=5678
kubectl patch service flowers -n market -p '{"spec":{"ports":[{"port":8080,"nodePort":30200}]}}'
kubectl get service fish -n market --no-headers | awk '{print $3}' > fish.txt
