# catches: trouble
# message: too-strict
sed '/args:/q' scene/keeper.yaml > keeper.yaml
cat >> keeper.yaml <<'END'
    - |
      while sleep 3; do
        wanted=$(kubectl get configmap lighthouse -o jsonpath='{.data.lamps}')
        burning=$(kubectl get pods -l app=lamp -o name | wc -l)
        if [ $burning -lt $wanted ]; then
          kubectl run lamp-$RANDOM --labels=app=lamp --image=nginx:1.27
          kubectl run lamp-$RANDOM --labels=app=lamp --image=nginx:1.27
        elif [ $burning -gt $wanted ]; then
          kubectl delete $(kubectl get pods -l app=lamp -o name | head -n 1)
        fi
      done
END
