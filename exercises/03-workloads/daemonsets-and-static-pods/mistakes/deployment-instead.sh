# catches: every-floor
# message: unguarded
kubectl create deployment watchmen --image=nginx:1.27 --replicas=3
