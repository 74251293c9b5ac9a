# catches: dome
# says: wrong-night
kubectl logs observatory -n hill -c dome > dome.txt
