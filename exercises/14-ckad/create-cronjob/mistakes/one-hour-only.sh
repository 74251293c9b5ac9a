# catches: cronjob
# message: wrong-schedule
kubectl create cronjob sync-invoices -n billing --image=busybox:1.36 --schedule="10,40 0 * * *" --restart=Never -- echo invoices synced
