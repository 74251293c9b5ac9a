kubectl patch service fish -n market -p '{"spec":{"selector":{"fresh":null},"ports":[{"port":80,"targetPort":"counter"}]}}'
kubectl create service nodeport flowers -n market --tcp=8080:5678 --node-port=30200
kubectl set selector service flowers -n market stall=flowers
kubectl get service fish -n market -o jsonpath='{.spec.clusterIP}' > fish.txt
