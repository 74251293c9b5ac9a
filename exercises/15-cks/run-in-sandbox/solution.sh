kubectl label node node-2 runtime=gvisor
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: gvisor
handler: runsc
scheduling:
  nodeSelector:
    runtime: gvisor
END
kubectl patch deployment code-runner -p '{"spec":{"template":{"spec":{"runtimeClassName":"gvisor"}}}}'
