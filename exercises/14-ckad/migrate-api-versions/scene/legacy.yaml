# Written in 2019 for an older version of Kubernetes.
apiVersion: networking.k8s.io/v1beta1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: generic
  rules:
  - host: shop.example
    http:
      paths:
      - path: /catalog
        backend: { serviceName: catalog, servicePort: 80 }
---
apiVersion: batch/v1beta1
kind: CronJob
metadata: { name: cleanup }
spec:
  schedule: "0 6 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers: [{ name: cleanup, image: "busybox:1.36", command: [echo, cleaned] }]
---
apiVersion: autoscaling/v2beta1
kind: HorizontalPodAutoscaler
metadata: { name: catalog }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: catalog }
  minReplicas: 1
  maxReplicas: 4
  metrics:
  - type: Resource
    resource: { name: cpu, targetAverageUtilization: 70 }
