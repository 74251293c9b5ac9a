# catches: signer
# message: public
kubectl patch deployment signer -p '{"spec":{"template":{"spec":{"volumes":[{"name":"key","secret":{"defaultMode":292}}]}}}}'
