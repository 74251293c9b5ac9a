answer what-is-missing ZONE
kubectl set env deployment/clock ZONE=UTC
kubectl set image deployment/bell bell=nginx:1.27
kubectl rollout status deployment/clock
kubectl rollout status deployment/bell
# allow-mutant bystander:Pod/letter because a completed Pod may be cleaned up
answer letter-kept no
