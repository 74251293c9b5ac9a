# catches: secret
# message: not-from-secret
kubectl create configmap app-config -n billing --from-file=scene/app.properties
kubectl create secret generic tax-api -n billing --from-literal=key=k7f3a9c2
kubectl patch deployment invoices -n billing -p '{"spec":{"template":{"spec":{"volumes":[{"name":"app-config","configMap":{"name":"app-config"}}],"containers":[{"name":"web","volumeMounts":[{"name":"app-config","mountPath":"/etc/app"}],"env":[{"name":"API_KEY","value":"k7f3a9c2"}]}]}}}}'
kubectl set resources deployment invoices -n billing --requests=cpu=100m,memory=64Mi --limits=cpu=100m,memory=64Mi
kubectl rollout status deployment/invoices -n billing
