kubectl patch deployment kiosk -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"wait-for-archive","image":"busybox:1.36","command":["sh","-c","until wget -q -T 2 -O /dev/null http://archive; do sleep 1; done"]}]}}}}'
# allow-mutant value:edition because the sidecar is restarted until the file exists
cat > edition.yaml <<'END'
apiVersion: batch/v1
kind: Job
metadata: { name: edition }
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 2
      volumes:
      - { name: desk, emptyDir: {} }
      initContainers:
      - name: courier
        restartPolicy: Always
        image: busybox:1.36
        command: [sh, -c, 'touch /desk/edition; tail -f /desk/edition']
        volumeMounts:
        - { name: desk, mountPath: /desk }
      containers:
      - name: printer
        image: busybox:1.36
        command: [sh, -c, 'for page in 1 2 3 4; do echo "page $page" >> /desk/edition; sleep 1; done']
        volumeMounts:
        - { name: desk, mountPath: /desk }
END
kubectl replace --force -f edition.yaml
