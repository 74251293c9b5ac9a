kubectl logs observatory -n hill --all-containers --timestamps | grep comet > comets.txt
kubectl logs observatory -n hill -c dome -p --timestamps > dome.txt
