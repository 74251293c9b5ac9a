# Each line is one command. The test replaces WORD with an inherited JavaScript name and with an ordinary word.
kubectl WORD
kubectl help WORD
kubectl get WORD
kubectl get WORD.WORD/WORD
kubectl get nodes --WORD
kubectl get nodes --WORD=1
kubectl --WORD get nodes
kubectl get nodes -o WORD
kubectl get nodes -o WORD=x
kubectl get nodes -o jsonpath='{.items[0].WORD}{.items[0].metadata.labels.WORD}'
kubectl get nodes -o jsonpath='{.items[?(@.WORD)].metadata.name}' --allow-missing-template-keys=false
kubectl get nodes -o custom-columns=X:.metadata.labels.WORD
kubectl get nodes -o go-template='{{.WORD}}'
kubectl get nodes --sort-by=.metadata.WORD
kubectl get nodes --field-selector WORD=x
kubectl get nodes -l WORD
kubectl get nodes -l '!WORD' -o name
kubectl get nodes -l 'WORD notin (a)' -o name
kubectl get nodes -L WORD --no-headers
kubectl get node node-1 --subresource=WORD
kubectl get nodes --context WORD
kubectl get nodes --user WORD
kubectl get nodes --cluster WORD
kubectl get nodes --as WORD --as-group WORD
kubectl get --raw /WORD
kubectl get --raw /api/WORD
kubectl get --raw /api/v1/WORD
kubectl get --raw /apis/WORD/WORD/WORD
kubectl get --raw /api/v1/nodes/node-1/WORD
kubectl get --raw /api/v1/nodes/node-1/proxy/WORD
kubectl get --raw /healthz/WORD
kubectl get --raw /openapi/v3/WORD
kubectl get --raw '/api/v1/namespaces/default/pods?WORD=1' | wc -l
kubectl explain WORD
kubectl explain pod.WORD
kubectl explain pod.spec.WORD -o plaintext-openapiv2
kubectl explain pod -o WORD
kubectl create WORD
kubectl set WORD
kubectl rollout WORD
kubectl top WORD
kubectl describe WORD
kubectl completion WORD
kubectl __complete WORD ''
kubectl __complete get --WORD ''
kubectl api-resources --sort-by WORD
kubectl api-resources --verbs WORD
kubectl version -o WORD
kubectl auth can-i WORD WORD
kubectl config get-contexts WORD
kubectl config use-context WORD
kubectl config delete-user WORD
kubectl config set WORD x
kubectl config set users.WORD.WORD x
kubectl config set users.WORD.token x
kubectl config set-cluster WORD --server=https://example.test
kubectl config set-context WORD --cluster=WORD --user=WORD
kubectl config view --minify --context WORD
kubectl config unset contexts.WORD
kubectl label node node-1 WORD-
kubectl label node node-1 WORD=a
kubectl label node node-1 WORD=b
kubectl annotate node node-1 WORD=a
kubectl get nodes -l WORD -o name
kubectl taint node node-2 WORD=a:PreferNoSchedule
kubectl taint node node-2 a=a:WORD
kubectl label node node-1 WORD-
kubectl create namespace WORD
kubectl create configmap empty --from-literal=a=b
kubectl create configmap c --from-literal=WORD=a
kubectl create secret generic s --from-literal=WORD=a
kubectl get configmap/c secret/s -o jsonpath='{.items[*].data}'
kubectl get configmap c -o yaml --show-managed-fields | grep WORD
kubectl describe configmap/c secret/s
kubectl patch configmap c -p '{"data":{"WORD":"b"}}' -o jsonpath={.data}
kubectl patch configmap c -p '{"data":{"WORD":null}}' -o jsonpath={.data}
kubectl patch configmap c --type=merge -p '{"data":{"WORD":"c"}}' -o jsonpath={.data}
kubectl patch configmap c --type=merge -p '{"WORD":{"WORD":"c"}}'
kubectl patch configmap c -p '{"WORD":{"WORD":"c"},"data":{"$patch":"WORD"}}'
kubectl patch configmap c --type=WORD -p '{}'
kubectl patch configmap empty --type=json -p '[{"op":"WORD","path":"/data"}]'
kubectl patch configmap empty --type=json -p '[{"op":"remove","path":"/data/WORD"}]'
kubectl patch configmap empty --type=json -p '[{"op":"add","path":"/WORD/polluted","value":1}]'
kubectl patch configmap empty --type=json -p '[{"op":"copy","from":"/data/WORD","path":"/data/x"}]' --dry-run=client -o jsonpath={.data}
kubectl patch configmap empty --type=merge -p '{"data":{"WORD":"c"}}' --dry-run=client -o jsonpath={.data}
echo '{"apiVersion":"v1","kind":"WORD","metadata":{"name":"a"}}' | kubectl apply -f -
echo '{"apiVersion":"WORD","kind":"Pod","metadata":{"name":"a"}}' | kubectl create --raw /api/v1/namespaces/default/pods -f -
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"WORD":{}}' | kubectl apply -f -
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"WORD":{}}' | kubectl apply --server-side -f -
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"WORD":"1"}}' | kubectl apply --server-side --field-manager=WORD -f - -o jsonpath={.data}
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"WORD":"2"}}' | kubectl apply --server-side -f -
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"b":"1"}}' | kubectl apply --server-side --field-manager=WORD -f - -o jsonpath={.data}
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"WORD":"3"}}' | kubectl apply -f - -o jsonpath={.data}
echo '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{}}' | kubectl apply -f - -o jsonpath={.data}
echo '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"t"},"type":"WORD","stringData":{"WORD":"a"}}' | kubectl create -f - -o jsonpath={.data}
echo '{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"things.a.test"},"spec":{"group":"a.test","scope":"Cluster","names":{"kind":"Thing","plural":"things"},"versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object","properties":{"free":{"type":"object","x-kubernetes-preserve-unknown-fields":true},"bare":{"type":"object","properties":{"a":{"type":"string"}}},"spec":{"type":"object","properties":{"WORD":{"type":"string","default":"d"}}}}}}}]}}' | kubectl create -f -
kubectl wait --for=condition=Established crd/things.a.test
echo '{"apiVersion":"a.test/v1","kind":"Thing","metadata":{"name":"a"},"spec":{},"free":{"WORD":{"WORD":1}}}' | kubectl apply --server-side -f - -o jsonpath='{.spec}{.free}'
echo '{"apiVersion":"a.test/v1","kind":"Thing","metadata":{"name":"b"},"bare":{"WORD":1}}' | kubectl create --validate=warn -f - -o jsonpath={.bare}
kubectl explain thing.bare.WORD
kubectl create quota q --hard=WORD=1 --scopes=WORD --dry-run=server
kubectl create role r --verb=WORD --resource=pods
kubectl create role r2 --verb=get --resource=WORD
kubectl create token default --bound-object-kind WORD --bound-object-name a
kubectl create cronjob j --image=busybox --schedule=WORD
kubectl create cronjob j2 --image=busybox --schedule='* * * WORD *'
kubectl create deployment WORD --image=nginx --port=80
kubectl expose deployment WORD
kubectl patch deployment WORD -p '{"spec":{"selector":{"matchLabels":{"WORD":"a"}},"template":{"metadata":{"labels":{"WORD":"b"}}}}}'
kubectl set env deployment/WORD WORD=a --dry-run=client -o jsonpath='{..env}'
kubectl set resources deployment/WORD --limits=WORD=1
kubectl run p --image=nginx --env=WORD=a --labels=a=b
kubectl run labelled --image=nginx --labels=WORD=b --annotations=WORD=c --dry-run=server -o jsonpath='{.metadata.labels}{.metadata.annotations}'
kubectl run image --image=WORD
kubectl run selector --image=nginx --overrides='{"spec":{"nodeSelector":{"WORD":"a"}}}'
kubectl run affinity --image=nginx --overrides='{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"WORD","operator":"Exists"}]}]}}}}}'
kubectl run spread --image=nginx --overrides='{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"WORD","whenUnsatisfiable":"DoNotSchedule","labelSelector":{},"matchLabelKeys":["WORD"]}]}}'
kubectl run missing --image=nginx --overrides='{"spec":{"containers":[{"name":"c","image":"nginx","env":[{"name":"A","valueFrom":{"configMapKeyRef":{"name":"empty","key":"WORD"}}}]}]}}'
kubectl run env --image=nginx --overrides='{"spec":{"volumes":[{"name":"v","configMap":{"name":"c"}}],"containers":[{"name":"c","image":"nginx","volumeMounts":[{"name":"v","mountPath":"/v"}],"envFrom":[{"secretRef":{"name":"s"}}],"env":[{"name":"A","value":"$(WORD)"}]}]}}'
kubectl run unset --image=nginx --env='A=$(WORD)'
kubectl run WORD --image=busybox --overrides='{"spec":{"volumes":[{"name":"WORD","emptyDir":{}}],"containers":[{"name":"WORD","image":"busybox","command":["sh","-c","echo a >> /v/f; cat /v/f; exit 1"],"volumeMounts":[{"name":"WORD","mountPath":"/v"}]}]}}'
sleep 60
kubectl get pods p selector affinity spread missing env image -o custom-columns=:metadata.name,:status.phase,:status.containerStatuses[0].state.waiting.message | cut -c1-70
kubectl get pods selector affinity spread -o jsonpath='{.items[*].spec.nodeName}'
kubectl logs WORD
kubectl logs p -c WORD
kubectl exec p -- printenv WORD
kubectl exec p -- WORD
kubectl exec env -- sh -c 'printenv WORD A; cat /v/WORD'
kubectl exec unset -- printenv A
kubectl exec p -- curl -s -o /dev/null -w '%{http_code} %{WORD}' -H 'WORD: a' localhost/WORD.WORD
kubectl exec p -- curl -sk -o /dev/null -w '%{http_code}' -X WORD -H 'WORD: a' -H 'Content-Type: WORD' -H 'Accept: WORD' https://kubernetes.default/version
kubectl exec p -- curl -s -o /dev/null -w '%{http_code}' WORD
kubectl exec p -- curl --WORD
kubectl wait pod/p --for=WORD --timeout=1s
kubectl wait pod/p --for=jsonpath='{.metadata.WORD}' --timeout=1s
kubectl debug p --image=busybox --profile=WORD
kubectl delete pod p --cascade=WORD
kubectl delete pod p --dry-run=WORD
kubectl rollout status deployment/WORD
kubectl delete namespace WORD
