kubectl create cronjob tide -n harbour --image=busybox:1.36 --schedule="10-59/30 * * * *" --restart=Never -- echo high water
kubectl patch cronjob tide -n harbour -p '{"spec":{"successfulJobsHistoryLimit":1,"jobTemplate":{"spec":{"backoffLimit":0,"activeDeadlineSeconds":20}}}}'
kubectl create job -n harbour tide-now --from=cronjob/tide
