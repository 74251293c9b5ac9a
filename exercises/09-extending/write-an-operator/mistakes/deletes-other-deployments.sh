# catches: cleanup
# message: too-strict
sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      while sleep 3; do
        kubectl get websites -o json | jq '.items[] | {
          apiVersion: "apps/v1", kind: "Deployment", metadata: {name: .metadata.name},
          spec: {
            replicas: .spec.replicas,
            selector: {matchLabels: {website: .metadata.name}},
            template: {
              metadata: {labels: {website: .metadata.name}},
              spec: {containers: [{name: "nginx", image: "nginx:1.27"}]}}}}' | kubectl apply -f -
        for name in $(kubectl get deployments -o jsonpath='{.items[*].metadata.name}'); do
          kubectl get website $name || kubectl delete deployment $name
        done
      done
END
