# catches: manual-job
# message: not-from-cronjob
kubectl create job sync-invoices-manual -n billing --image=busybox:1.36 -- echo invoices synced
