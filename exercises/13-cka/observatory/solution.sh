kubectl logs observatory -n hill -c notes | grep comet > comets.txt
kubectl logs observatory -n hill -c dome --previous > dome.txt
