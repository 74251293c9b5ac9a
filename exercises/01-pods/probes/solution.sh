kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"indexer","startupProbe":{"exec":{"command":["cat","/tmp/healthy"]},"periodSeconds":5,"failureThreshold":20}}]}}}}'
kubectl patch deployment catalog -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"path":"/","port":80}}}]}}}}'
kubectl rollout status deployment/catalog
kubectl rollout status deployment/search
sleep 5
answer which-probe readiness
