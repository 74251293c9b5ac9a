kubectl set resources deployment query-api -n search --requests=cpu=0.2
kubectl autoscale deployment query-api -n search --min=2 --max=6 --cpu=60%
kubectl patch hpa query-api -n search -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}'
kubectl patch deployment cache -n search -p '{"spec":{"template":{"spec":{"nodeSelector":null,"topologySpreadConstraints":[{"maxSkew":1,"minDomains":2,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"cache"}}}]}}}}'
