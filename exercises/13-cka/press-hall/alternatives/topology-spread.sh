kubectl set resources deployment printer -n press --requests=cpu=0.2
kubectl autoscale deployment printer -n press --min=2 --max=6 --cpu=60%
kubectl patch hpa printer -n press -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}'
kubectl patch deployment archive -n press -p '{"spec":{"template":{"spec":{"nodeSelector":null,"topologySpreadConstraints":[{"maxSkew":1,"minDomains":2,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"archive"}}}]}}}}'
