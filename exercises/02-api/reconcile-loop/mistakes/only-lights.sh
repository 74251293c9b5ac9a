# catches: more
# message: too-strict
sed '/args:/q' scene/keeper.yaml > keeper.yaml
cat >> keeper.yaml <<'END'
    - |
      while sleep 3; do
        wanted=$(kubectl get configmap lighthouse -o jsonpath='{.data.lamps}')
        burning=$(kubectl get pods -l app=lamp -o name | wc -l)
        [ $burning -lt $wanted ] && kubectl run lamp-$RANDOM --labels=app=lamp --image=nginx:1.27
      done
END
