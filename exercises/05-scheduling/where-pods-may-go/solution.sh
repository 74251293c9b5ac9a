kubectl label node node-2 disk=ssd
kubectl set resources deployment reports --requests=cpu=400m
kubectl taint node node-3 dedicated=payments:NoSchedule
kubectl run payments-api --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-3"},"tolerations":[{"key":"dedicated","operator":"Exists"}]}}'
