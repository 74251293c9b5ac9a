kubectl patch deployment api -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":{}},{"name":"tokens","emptyDir":{"medium":"Memory"}},{"name":"podinfo","downwardAPI":{"items":[{"path":"labels","fieldRef":{"fieldPath":"metadata.labels"}}]}}],"containers":[{"name":"app","volumeMounts":[{"name":"data","mountPath":"/data"},{"name":"tokens","mountPath":"/tokens"},{"name":"podinfo","mountPath":"/podinfo"}]}]}}}}'
kubectl rollout status deployment/api
answer pod-replaced no
