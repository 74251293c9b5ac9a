# catches: mount
# message: wrong-mode
kubectl patch deployment billing -p '{"spec":{"template":{"spec":{"volumes":[{"name":"payment-provider","secret":{"secretName":"payment-provider"}}],"containers":[{"name":"main","env":[{"name":"API_KEY","$patch":"delete"}],"volumeMounts":[{"name":"payment-provider","mountPath":"/etc/credentials"}]}]}}}}'
