# catches: required-rule
# message: not-required
kubectl patch deployment cache -n search -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
