# catches: dome
# message: wrong-night
kubectl logs observatory -n hill -c dome > dome.txt
