kubectl create configmap tides -n bay --from-file=scene/tides.txt
kubectl create secret generic radio -n bay --from-literal=key=keel
cat > board.yaml <<END
spec:
  template:
    spec:
      containers:
      - name: web
        env:
        - name: RADIO_KEY
          valueFrom: { secretKeyRef: { name: radio, key: key } }
        resources:
          requests: { cpu: 100m, memory: 64Mi }
          limits: { cpu: 100m, memory: 64Mi }
        volumeMounts: [{ name: tides, mountPath: /etc/tides }]
      volumes:
      - name: tides
        configMap: { name: tides }
END
kubectl patch deployment board -n bay --patch-file board.yaml
kubectl rollout status deployment/board -n bay
