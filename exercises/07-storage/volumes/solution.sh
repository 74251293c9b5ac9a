kubectl patch deployment hut -p '{"spec":{"template":{"spec":{"volumes":[{"name":"book","emptyDir":{}},{"name":"recipe","emptyDir":{"medium":"Memory"}},{"name":"about","downwardAPI":{"items":[{"path":"labels","fieldRef":{"fieldPath":"metadata.labels"}}]}}],"containers":[{"name":"keeper","volumeMounts":[{"name":"book","mountPath":"/book"},{"name":"recipe","mountPath":"/recipe"},{"name":"about","mountPath":"/about"}]}]}}}}'
kubectl rollout status deployment/hut
answer avalanche no
