apiVersion: batch/v1
kind: Job
metadata:
  name: db-import
spec:
  backoffLimit: 2
  template:
    metadata:
      labels:
        app: db-import
    spec:
      restartPolicy: Never
      containers:
      - name: import
        image: busybox
        env:
        - name: BATCH_SIZE
          value: "2000"
        command:
        - sh
        - -c
        - if [ "$BATCH_SIZE" -gt 500 ]; then echo "batch size $BATCH_SIZE exceeds the maximum of 500"; exit 1; fi; sleep 3; echo imported
