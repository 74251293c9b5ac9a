kubectl create cronjob sync-invoices -n billing --image=busybox:1.36 --schedule="10-59/30 * * * *" --restart=Never -- echo invoices synced
kubectl patch cronjob sync-invoices -n billing -p '{"spec":{"successfulJobsHistoryLimit":1,"jobTemplate":{"spec":{"backoffLimit":0,"activeDeadlineSeconds":20}}}}'
kubectl create job -n billing sync-invoices-manual --from=cronjob/sync-invoices
