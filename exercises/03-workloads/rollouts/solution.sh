kubectl patch deployment radio -p '{"spec":{"progressDeadlineSeconds":60,"strategy":{"rollingUpdate":{"maxUnavailable":0}},"template":{"spec":{"containers":[{"name":"studio","readinessProbe":{"httpGet":{"port":80},"periodSeconds":1},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
kubectl rollout status deployment/radio
kubectl set image deployment/radio studio=nginx:1.28
kubectl rollout status deployment/radio
