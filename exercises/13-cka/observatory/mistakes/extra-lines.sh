# catches: comets
# message: other-lines
kubectl logs observatory -n hill -c notes | grep comet > comets.txt
kubectl logs observatory -n hill -c dome --previous > dome.txt
kubectl logs observatory -n hill -c notes >> comets.txt
