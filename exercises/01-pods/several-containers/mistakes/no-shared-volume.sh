# catches: shared-volume
# message: file-not-shared
cat > sales-report.yaml <<'END'
apiVersion: batch/v1
kind: Job
metadata: { name: sales-report }
spec:
  template:
    spec:
      restartPolicy: Never
      initContainers:
      - name: log-forwarder
        restartPolicy: Always
        image: busybox:1.36
        command: [sh, -c, 'mkdir -p /logs; touch /logs/report.log; tail -f /logs/report.log']
      containers:
      - name: generator
        image: busybox:1.36
        command: [sh, -c, 'mkdir -p /logs; for page in 1 2 3 4; do echo "page $page" >> /logs/report.log; sleep 1; done']
END
kubectl replace --force -f sales-report.yaml
