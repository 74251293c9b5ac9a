apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: queue }
spec:
  storageClassName: disk
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: queue }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: queue } }
  template:
    metadata: { labels: { app: queue } }
    spec:
      securityContext: { runAsNonRoot: true, runAsUser: 999, runAsGroup: 999 }
      containers:
        - name: redis
          image: redis:7.4
          args: [--appendonly, "yes"]
          volumeMounts:
            - { name: data, mountPath: /data }
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: queue } }
---
apiVersion: v1
kind: Secret
metadata: { name: signing-key }
stringData:
  key: example-key
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: signer }
spec:
  selector: { matchLabels: { app: signer } }
  template:
    metadata: { labels: { app: signer } }
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: { runAsNonRoot: true, runAsUser: 1500, runAsGroup: 1500 }
      containers:
        - name: signer
          image: busybox:1.36
          command: [sh, -c, "cat /etc/signing/key > /dev/null && echo key loaded && sleep 1d"]
          volumeMounts:
            - { name: key, mountPath: /etc/signing, readOnly: true }
      volumes:
        - { name: key, secret: { secretName: signing-key, defaultMode: 0400 } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ledger }
spec:
  storageClassName: disk
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ledger }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: ledger } }
  template:
    metadata: { labels: { app: ledger } }
    spec:
      securityContext: { runAsUser: 999, runAsGroup: 999, fsGroup: 999 }
      containers:
        - name: postgres
          image: postgres:16
          env:
            - { name: POSTGRES_HOST_AUTH_METHOD, value: trust }
          volumeMounts:
            - { name: data, mountPath: /var/lib/postgresql/data }
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: ledger } }
