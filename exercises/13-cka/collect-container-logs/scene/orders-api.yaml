apiVersion: v1
kind: Pod
metadata: { name: orders-api, namespace: orders }
spec:
  volumes: [{ name: state, emptyDir: {} }]
  containers:
    - name: app
      image: busybox:1.36
      command:
        - sh
        - -c
        - echo "20:58 INFO listening on port 8080"; echo "21:14 ERROR payment gateway timed out"; echo "22:05 INFO order 1042 created"; echo "23:40 ERROR database connection lost"; sleep 100d
    - name: log-shipper
      image: busybox:1.36
      command:
        - sh
        - -c
        - if [ -f /state/started ]; then echo "shipping logs"; sleep 100d; fi; touch /state/started; echo "shipping logs"; sleep 2; echo "buffer is full, exiting"; exit 1
      volumeMounts: [{ name: state, mountPath: /state }]
