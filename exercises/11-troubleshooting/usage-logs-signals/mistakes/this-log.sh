# catches: boiler
# says: too-late
kubectl logs -n cellar boiler > boiler.txt
