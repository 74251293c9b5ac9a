# Written in 2019 for an older version of Kubernetes.
apiVersion: networking.k8s.io/v1beta1
kind: Ingress
metadata: { name: museum }
spec:
  ingressClassName: generic
  rules:
  - host: museum.example
    http:
      paths:
      - path: /dinosaurs
        backend: { serviceName: dinosaurs, servicePort: 80 }
---
apiVersion: batch/v1beta1
kind: CronJob
metadata: { name: dusting }
spec:
  schedule: "0 6 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers: [{ name: duster, image: "busybox:1.36", command: [echo, dusted] }]
---
apiVersion: autoscaling/v2beta1
kind: HorizontalPodAutoscaler
metadata: { name: dinosaurs }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: dinosaurs }
  minReplicas: 1
  maxReplicas: 4
  metrics:
  - type: Resource
    resource: { name: cpu, targetAverageUtilization: 70 }
