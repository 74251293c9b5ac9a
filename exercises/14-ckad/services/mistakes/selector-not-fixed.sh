# catches: fish
# message: no-backend
kubectl patch service fish -n market -p '{"spec":{"ports":[{"port":80,"targetPort":7070}]}}'
