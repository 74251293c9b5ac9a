apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller
spec:
  selector:
    matchLabels: { app: controller }
  template:
    metadata:
      labels: { app: controller }
    spec:
      terminationGracePeriodSeconds: 1
      serviceAccountName: controller
      containers:
        - name: controller
          image: alpine/k8s:nope
          command: [sh, -c]
          args:
            - |
              while true; do
                actual=$(kubectl get pods -l app=web -o name | wc -l)
                while [ $actual -lt 2 ]; do
                  kubectl run web-$RANDOM --labels=app=web --image=nginx:1.27
                  actual=$((actual + 1))
                done
                sleep 20
              done
