# catches: opens
# message: too-strict
sed '/args:/q' scene/operator.yaml > operator.yaml
cat >> operator.yaml <<'END'
    - |
      kubectl get kiosks --watch -o name | while read kiosk; do
        name=${kiosk#*/}
        clerks=$(kubectl get kiosk $name -o jsonpath='{.spec.clerks}')
        kubectl create deployment $name --image=nginx:1.27 --replicas=$clerks
      done
END
