# catches: now
# message: not-from-cronjob
kubectl create job tide-now -n harbour --image=busybox:1.36 -- echo high water
