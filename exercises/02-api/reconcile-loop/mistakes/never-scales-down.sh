# catches: scale-down
# message: too-strict
sed '/args:/q' scene/edge-triggered.yaml > controller.yaml
cat >> controller.yaml <<'END'
    - |
      while sleep 3; do
        desired=$(kubectl get configmap worker-pool -o jsonpath='{.data.replicas}')
        actual=$(kubectl get pods -l app=worker -o name | wc -l)
        [ $actual -lt $desired ] && kubectl run worker-$RANDOM --labels=app=worker --image=nginx:1.27
      done
END
