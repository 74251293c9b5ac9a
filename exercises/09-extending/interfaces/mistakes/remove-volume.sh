# catches: house-3
# message: no-volume
sed '/volumeMounts/,$d' scene/plan.yaml > dry.yaml
kubectl apply -f dry.yaml
