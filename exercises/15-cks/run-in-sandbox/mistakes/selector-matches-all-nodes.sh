# catches: scheduling
# message: wrong-nodes
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: { name: gvisor }
handler: runsc
scheduling: { nodeSelector: { kubernetes.io/os: linux } }
END
kubectl patch deployment code-runner -p '{"spec":{"template":{"spec":{"runtimeClassName":"gvisor","nodeName":"node-2"}}}}'
