apiVersion: kubefold/v1
kind: Exploration
controller:
  command: [node, main.mjs]
  env:
    METRICS_PORT: $(METRICS_PORT)
    WEBHOOK_PORT: $(WEBHOOK_PORT)
    WEBHOOK_CERT_DIR: $(WEBHOOK_CERT_DIR)
  serviceAccount: cache-system/cache-operator
  metrics: http://127.0.0.1:$(METRICS_PORT)/metrics
install: [install.yaml]
cluster: { nodes: 1 }
# This operator never sleeps or requeues for long, so the waits can be short.
timing: { quiet: 100ms, patience: 500ms }
steps:
  - name: create
    apply: [caches.yaml]
  - name: scale-in
    run: kubectl patch cache demo --type merge -p '{"spec":{"members":1}}'
  - name: snapshot
    # A script stops if the patch fails. `apply` would create the snapshot anyway, and the operator would rightly delete it.
    run: |
      kubectl patch cache demo --type merge -p '{"spec":{"keepSnapshot":true}}'
      kubectl apply -f snapshot.yaml
  - name: reconfigure
    run: kubectl patch cache demo --type merge -p '{"spec":{"maxMemory":"128mb"}}'
  - name: delete
    run: kubectl delete cache scratch --wait=false
