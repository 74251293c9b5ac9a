# catches: never-silent
# message: request-failed
kubectl patch deployment radio -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0}},"template":{"spec":{"containers":[{"name":"studio","readinessProbe":{"httpGet":{"port":80},"periodSeconds":1}}]}}}}'
kubectl rollout status deployment/radio
