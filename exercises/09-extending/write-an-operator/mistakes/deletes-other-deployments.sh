# catches: closes
# message: too-strict
sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      while sleep 3; do
        kubectl get kiosks -o json | jq '.items[] | {
          apiVersion: "apps/v1", kind: "Deployment", metadata: {name: .metadata.name},
          spec: {
            replicas: .spec.clerks,
            selector: {matchLabels: {kiosk: .metadata.name}},
            template: {
              metadata: {labels: {kiosk: .metadata.name}},
              spec: {containers: [{name: "clerk", image: "nginx:1.27"}]}}}}' | kubectl apply -f -
        for name in $(kubectl get deployments -o jsonpath='{.items[*].metadata.name}'); do
          kubectl get kiosk $name || kubectl delete deployment $name
        done
      done
END
