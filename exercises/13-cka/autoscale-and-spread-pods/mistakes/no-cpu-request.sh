# catches: autoscaler
# message: wrong-request
kubectl autoscale deployment query-api -n search --min=2 --max=6 --cpu=60%
