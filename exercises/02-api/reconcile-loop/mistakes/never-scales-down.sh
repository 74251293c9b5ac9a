# catches: more
# message: too-strict
sed '/args:/q' scene/keeper.yaml > keeper.yaml
cat >> keeper.yaml <<'END'
    - |
      while sleep 3; do
        desired=$(kubectl get configmap lighthouse -o jsonpath='{.data.lamps}')
        actual=$(kubectl get pods -l app=lamp -o name | wc -l)
        [ $actual -lt $desired ] && kubectl run lamp-$RANDOM --labels=app=lamp --image=nginx:1.27
      done
END
