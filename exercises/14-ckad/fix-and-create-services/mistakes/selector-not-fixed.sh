# catches: fix
# message: no-backend
kubectl patch service cart -n shop -p '{"spec":{"ports":[{"port":80,"targetPort":7070}]}}'
