# catches: deadline
# message: no-deadline
kubectl create cronjob sync-invoices -n billing --image=busybox:1.36 --schedule="10,40 * * * *" -- echo invoices synced
kubectl patch cronjob sync-invoices -n billing -p '{"spec":{"jobTemplate":{"spec":{"backoffLimit":0,"template":{"spec":{"activeDeadlineSeconds":20,"restartPolicy":"Never"}}}}}}'
