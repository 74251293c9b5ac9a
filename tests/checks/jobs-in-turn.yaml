# A new Job does not start while the previous one is running.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: jobs-in-turn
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
  concurrencyPolicy: Forbid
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
