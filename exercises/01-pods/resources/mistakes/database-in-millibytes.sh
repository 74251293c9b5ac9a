# catches: guaranteed
# message: wrong-unit
kubectl set resources deployment db --requests=cpu=500m,memory=768m --limits=cpu=500m,memory=768m
