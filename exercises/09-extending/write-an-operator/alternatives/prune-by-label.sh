sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      while sleep 3; do
        for name in $(kubectl get kiosks -o jsonpath='{.items[*].metadata.name}'); do
          kubectl get kiosk $name -o json > /tmp/kiosk
          jq '{kiosk: .metadata.name} as $labels | {
            apiVersion: "apps/v1", kind: "Deployment", metadata: {name: .metadata.name, labels: $labels},
            spec: {replicas: .spec.clerks, selector: {matchLabels: $labels}, template: {
              metadata: {labels: $labels}, spec: {containers: [{name: "clerk", image: "nginx:1.27"}]}}}}' /tmp/kiosk | kubectl apply -f -
          patch=$(kubectl get deployment $name -o json | jq -c --argjson seen $(jq .metadata.generation /tmp/kiosk) \
            '{status: {atWork: (.status.readyReplicas // 0), observedGeneration: $seen}}')
          kubectl patch kiosk $name --subresource=status --type=merge -p "$patch"
        done
        for name in $(kubectl get deployments -l kiosk -o jsonpath='{.items[*].metadata.name}'); do
          kubectl get kiosk $name 2>&1 | grep -q NotFound && kubectl delete deployment $name
        done
      done
END
