# catches: recovery
# message: too-strict
sed '/args:/q' scene/edge-triggered.yaml > controller.yaml
cat >> controller.yaml <<'END'
    - |
      while sleep 3; do
        desired=$(kubectl get configmap worker-pool -o jsonpath='{.data.replicas}')
        actual=$(kubectl get pods -l app=worker -o name | wc -l)
        if [ $actual -lt $desired ]; then
          kubectl run worker-$RANDOM --labels=app=worker --image=nginx:1.27
          kubectl run worker-$RANDOM --labels=app=worker --image=nginx:1.27
        elif [ $actual -gt $desired ]; then
          kubectl delete $(kubectl get pods -l app=worker -o name | head -n 1)
        fi
      done
END
