# catches: search
# message: stale-endpoint
kubectl set selector service search app=search
