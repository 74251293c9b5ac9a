# catches: boiler
# message: too-late
kubectl logs -n cellar boiler > boiler.txt
