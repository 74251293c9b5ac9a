sed '/args:/q' scene/keeper.yaml > keeper.yaml
cat >> keeper.yaml <<'END'
    - |
      while sleep 3; do
        desired=$(kubectl get configmap lighthouse -o jsonpath='{.data.lamps}')
        actual=$(kubectl get pods -l app=lamp -o name | wc -l)
        if [ $actual -lt $desired ]; then
          kubectl run lamp-$RANDOM --labels=app=lamp --image=nginx:1.27
        elif [ $actual -gt $desired ]; then
          kubectl delete $(kubectl get pods -l app=lamp -o name | head -n 1)
        fi
      done
END
kubefold check scene/laws --each keeper.yaml
