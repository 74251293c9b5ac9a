apiVersion: v1
kind: Pod
metadata: { name: observatory, namespace: hill }
spec:
  volumes: [{ name: memory, emptyDir: {} }]
  containers:
    - name: notes
      image: busybox:1.36
      command:
        - sh
        - -c
        - echo "20:58 clouds"; echo "21:14 comet in the east"; echo "22:05 somebody's balloon"; echo "23:40 comet, gone again"; sleep 100d
    - name: dome
      image: busybox:1.36
      command:
        - sh
        - -c
        - if [ -f /memory/stuck ]; then echo "turning"; sleep 100d; fi; touch /memory/stuck; echo "turning"; sleep 2; echo "snow on the rail, stopping"; exit 1
      volumeMounts: [{ name: memory, mountPath: /memory }]
