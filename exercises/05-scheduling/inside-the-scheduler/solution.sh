kubectl patch deployment ferry -p '{"spec":{"template":{"spec":{"schedulerName":"default-scheduler"}}}}'
kubectl set resources deployment tanker --requests=memory=40Mi
kubectl patch deployment yacht --type=json -p '[{"op":"replace","path":"/spec/template/spec/affinity/podAntiAffinity","value":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,"podAffinityTerm":{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"ship":"yacht"}}}}]}}]'
sleep 20
answer seaplane $(explain-scheduling seaplane | awk 'NR==1 { for (i = 1; i <= NF; i++) n[i] = $i } /^Total/ { best = 0; for (i = 2; i <= NF; i++) if ($i > best) { best = $i; who = n[i-1] } print who }')
kubectl patch pod seaplane -p '{"spec":{"schedulingGates":null}}'
