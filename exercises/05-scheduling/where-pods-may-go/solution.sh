kubectl label node node-2 light=dim
kubectl set resources deployment dinosaur --requests=cpu=400m
kubectl taint node node-3 guards=only:NoSchedule
kubectl run guard --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-3"},"tolerations":[{"key":"guards","operator":"Exists"}]}}'
