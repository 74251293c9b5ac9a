# catches: file
# message: open-book
kubectl patch deployment kitchen -p '{"spec":{"template":{"spec":{"volumes":[{"name":"recipe","secret":{"secretName":"recipe"}}],"containers":[{"name":"main","env":[{"name":"SPICE","$patch":"delete"}],"volumeMounts":[{"name":"recipe","mountPath":"/etc/recipe"}]}]}}}}'
