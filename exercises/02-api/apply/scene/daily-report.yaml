apiVersion: batch/v1beta1
kind: CronJob
metadata:
  name: daily-report
spec:
  schedule: 0 18 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: report
            image: busybox:1.36
            command: [echo, 'Report sent']
