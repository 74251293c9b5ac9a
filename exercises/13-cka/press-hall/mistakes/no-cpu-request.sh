# catches: range
# message: share-of-what
kubectl autoscale deployment printer -n press --min=2 --max=6 --cpu=60%
