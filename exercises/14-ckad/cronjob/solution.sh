kubectl apply -f - <<YAML
apiVersion: batch/v1
kind: CronJob
metadata: { name: tide, namespace: harbour }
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
          - { name: gauge, image: busybox:1.36, command: [echo, high water] }
YAML
kubectl create job -n harbour tide-now --from=cronjob/tide
kubectl wait -n harbour --for=condition=Complete job/tide-now
