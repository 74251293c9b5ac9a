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
          image: alpine/k8s:1.36.3
          command: [sh, -c]
          args:
            - |
              while true; do
                actual=$(kubectl get pods -l app=web --no-headers | grep -c Running)
                if [ $actual -lt 2 ]; then
                  kubectl run web-$RANDOM --labels=app=web --image=nginx:1.27
                else
                  sleep 20
                fi
              done
