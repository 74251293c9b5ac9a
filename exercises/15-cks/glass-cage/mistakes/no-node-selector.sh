# catches: more
# message: some-wait
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: { name: glass }
handler: runsc
END
kubectl patch deployment snake -p '{"spec":{"template":{"spec":{"runtimeClassName":"glass","nodeName":"node-2"}}}}'
sleep 5
kubectl patch deployment snake --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeName"}]'
