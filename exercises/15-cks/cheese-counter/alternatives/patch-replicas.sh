kubectl patch deployment gouda -p '{"spec":{"replicas":0}}'
