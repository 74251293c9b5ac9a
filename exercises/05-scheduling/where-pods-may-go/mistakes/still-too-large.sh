# catches: dinosaur
# message: too-large
kubectl set resources deployment dinosaur --requests=cpu=4
