# catches: never-silent
# message: too-few-ready
kubectl patch deployment radio -p '{"spec":{"template":{"spec":{"containers":[{"name":"studio","readinessProbe":{"httpGet":{"port":80},"periodSeconds":1},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
kubectl rollout status deployment/radio
