kubectl patch deployment storefront -p '{"spec":{"progressDeadlineSeconds":60,"strategy":{"rollingUpdate":{"maxUnavailable":0}},"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"port":80},"periodSeconds":1},"lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
kubectl rollout status deployment/storefront
kubectl set image deployment/storefront web=nginx:1.28
kubectl rollout status deployment/storefront
