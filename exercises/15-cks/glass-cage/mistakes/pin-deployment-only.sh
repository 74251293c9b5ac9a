# catches: more
# message: no-scheduling
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: glass
handler: runsc
END
kubectl patch deployment snake -p '{"spec":{"template":{"spec":{"runtimeClassName":"glass","nodeName":"node-2"}}}}'
