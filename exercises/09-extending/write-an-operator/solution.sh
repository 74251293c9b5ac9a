sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      while sleep 3; do
        kubectl get kiosks -o json | jq '.items[] | {
          apiVersion: "apps/v1", kind: "Deployment",
          metadata: {
            name: .metadata.name,
            ownerReferences: [{apiVersion, kind, name: .metadata.name, uid: .metadata.uid}]},
          spec: {
            replicas: .spec.clerks,
            selector: {matchLabels: {kiosk: .metadata.name}},
            template: {
              metadata: {labels: {kiosk: .metadata.name}},
              spec: {containers: [{name: "clerk", image: "nginx:1.27"}]}}}}' | kubectl apply -f -
        for kiosk in $(kubectl get kiosks -o jsonpath='{.items[*].metadata.name}'); do
          generation=$(kubectl get kiosk $kiosk -o jsonpath='{.metadata.generation}')
          ready=$(kubectl get deployment $kiosk -o jsonpath='{.status.readyReplicas}')
          kubectl patch kiosk $kiosk --subresource=status --type=merge \
            -p "{\"status\": {\"atWork\": ${ready:-0}, \"observedGeneration\": $generation}}"
        done
      done
END
kubefold check scene/laws --each operator.yaml
