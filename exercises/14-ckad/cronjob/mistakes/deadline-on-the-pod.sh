# catches: patience
# message: no-deadline
kubectl create cronjob tide -n harbour --image=busybox:1.36 --schedule="10,40 * * * *" -- echo high water
kubectl patch cronjob tide -n harbour -p '{"spec":{"jobTemplate":{"spec":{"backoffLimit":0,"template":{"spec":{"activeDeadlineSeconds":20,"restartPolicy":"Never"}}}}}}'
