kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: gvisor
handler: runsc
scheduling: { nodeSelector: { kubernetes.io/hostname: node-2 } }
END
kubectl patch deployment code-runner -p '{"spec":{"template":{"spec":{"runtimeClassName":"gvisor"}}}}'
