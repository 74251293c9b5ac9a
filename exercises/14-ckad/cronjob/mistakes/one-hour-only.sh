# catches: measures
# message: other-times
kubectl create cronjob tide -n harbour --image=busybox:1.36 --schedule="10,40 0 * * *" --restart=Never -- echo high water
