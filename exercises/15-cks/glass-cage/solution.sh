kubectl label node node-2 runtime=gvisor
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: glass
handler: runsc
scheduling:
  nodeSelector:
    runtime: gvisor
END
kubectl patch deployment snake -p '{"spec":{"template":{"spec":{"runtimeClassName":"glass"}}}}'
