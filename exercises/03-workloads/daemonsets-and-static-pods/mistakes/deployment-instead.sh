# catches: all-nodes
# message: not-on-all-nodes
kubectl create deployment proxy --image=nginx:1.27 --replicas=3
