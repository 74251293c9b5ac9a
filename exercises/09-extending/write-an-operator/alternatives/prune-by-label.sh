sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      while sleep 3; do
        for name in $(kubectl get websites -o jsonpath='{.items[*].metadata.name}'); do
          kubectl get website $name -o json > /tmp/website
          jq '{website: .metadata.name} as $labels | {
            apiVersion: "apps/v1", kind: "Deployment", metadata: {name: .metadata.name, labels: $labels},
            spec: {replicas: .spec.replicas, selector: {matchLabels: $labels}, template: {
              metadata: {labels: $labels}, spec: {containers: [{name: "nginx", image: "nginx:1.27"}]}}}}' /tmp/website | kubectl apply -f -
          patch=$(kubectl get deployment $name -o json | jq -c --argjson seen $(jq .metadata.generation /tmp/website) \
            '{status: {readyReplicas: (.status.readyReplicas // 0), observedGeneration: $seen}}')
          kubectl patch website $name --subresource=status --type=merge -p "$patch"
        done
        for name in $(kubectl get deployments -l website -o jsonpath='{.items[*].metadata.name}'); do
          kubectl get website $name 2>&1 | grep -q NotFound && kubectl delete deployment $name
        done
      done
END
