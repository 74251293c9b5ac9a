# catches: fish
# message: no-fish
kubectl patch service fish -n market -p '{"spec":{"ports":[{"port":80,"targetPort":7070}]}}'
sleep 3
