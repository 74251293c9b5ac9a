sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      while sleep 3; do
        kubectl get websites -o json | jq '.items[] | {
          apiVersion: "apps/v1", kind: "Deployment",
          metadata: {
            name: .metadata.name,
            ownerReferences: [{apiVersion, kind, name: .metadata.name, uid: .metadata.uid}]},
          spec: {
            replicas: .spec.replicas,
            selector: {matchLabels: {website: .metadata.name}},
            template: {
              metadata: {labels: {website: .metadata.name}},
              spec: {containers: [{name: "nginx", image: "nginx:1.27"}]}}}}' | kubectl apply -f -
        for website in $(kubectl get websites -o jsonpath='{.items[*].metadata.name}'); do
          generation=$(kubectl get website $website -o jsonpath='{.metadata.generation}')
          ready=$(kubectl get deployment $website -o jsonpath='{.status.readyReplicas}')
          kubectl patch website $website --subresource=status --type=merge \
            -p "{\"status\": {\"readyReplicas\": ${ready:-0}, \"observedGeneration\": $generation}}"
        done
      done
END
kubefold check scene/checks --each operator.yaml
