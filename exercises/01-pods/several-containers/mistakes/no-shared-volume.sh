# catches: same-desk
# message: file-not-shared
cat > edition.yaml <<'END'
apiVersion: batch/v1
kind: Job
metadata: { name: edition }
spec:
  template:
    spec:
      restartPolicy: Never
      initContainers:
      - name: courier
        restartPolicy: Always
        image: busybox:1.36
        command: [sh, -c, 'mkdir -p /desk; touch /desk/edition; tail -f /desk/edition']
      containers:
      - name: printer
        image: busybox:1.36
        command: [sh, -c, 'mkdir -p /desk; for page in 1 2 3 4; do echo "page $page" >> /desk/edition; sleep 1; done']
END
kubectl replace --force -f edition.yaml
sleep 20
