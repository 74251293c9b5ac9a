# catches: sandbox
# message: not-sandboxed
printf 'apiVersion: node.k8s.io/v1\nkind: RuntimeClass\nmetadata: { name: gvisor }\nhandler: gvisor\n' | kubectl apply -f -
kubectl patch deployment code-runner -p '{"spec":{"template":{"spec":{"runtimeClassName":"gvisor"}}}}'
