# catches: harp
# message: no-key
kubectl set env deployment harp KEY-
