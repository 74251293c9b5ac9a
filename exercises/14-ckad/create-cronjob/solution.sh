kubectl apply -f - <<YAML
apiVersion: batch/v1
kind: CronJob
metadata: { name: sync-invoices, namespace: billing }
spec:
  schedule: "10,40 * * * *"
  jobTemplate:
    spec:
      activeDeadlineSeconds: 20
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          containers:
          - { name: sync, image: busybox:1.36, command: [echo, invoices synced] }
YAML
kubectl create job -n billing sync-invoices-manual --from=cronjob/sync-invoices
kubectl wait -n billing --for=condition=Complete job/sync-invoices-manual
