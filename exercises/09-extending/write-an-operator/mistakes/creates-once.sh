# catches: scale
# message: too-strict
sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      kubectl get websites --watch -o name | while read website; do
        name=${website#*/}
        replicas=$(kubectl get website $name -o jsonpath='{.spec.replicas}')
        kubectl create deployment $name --image=nginx:1.27 --replicas=$replicas
      done
END
