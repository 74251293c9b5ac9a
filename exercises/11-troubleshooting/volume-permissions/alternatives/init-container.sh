kubectl patch deployment queue -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"chown","image":"busybox:1.36","command":["chown","999","/d"],"securityContext":{"runAsUser":0,"runAsNonRoot":false},"volumeMounts":[{"name":"data","mountPath":"/d"}]}]}}}}'
kubectl patch deployment ledger -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"chown","image":"busybox:1.36","command":["chown","999","/d"],"securityContext":{"runAsUser":0,"runAsNonRoot":false},"volumeMounts":[{"name":"data","mountPath":"/d"}]}]}}}}'
kubectl patch deployment signer -p '{"spec":{"template":{"spec":{"securityContext":{"supplementalGroups":[0]},"volumes":[{"name":"key","secret":{"defaultMode":288}}]}}}}'
sleep 90
