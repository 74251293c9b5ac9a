kubectl patch deployment shipping -p '{"spec":{"replicas":0}}'
