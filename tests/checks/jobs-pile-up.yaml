# Each Job runs longer than the schedule's interval, so Jobs accumulate.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: jobs-pile-up
spec:
  duration: 15m
  expect:
  - always: jobs.filter(j, has(j.status.active)).size() <= 2
    because: the database can serve two reports at a time
  - sometimes: jobs.size() >= 3
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: report
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: report
            image: busybox:1.37
            command: [sleep, "240"]
