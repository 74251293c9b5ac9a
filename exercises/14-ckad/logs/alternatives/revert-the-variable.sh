kubectl logs -n station -l app=announcer | grep ERROR > why.txt
kubectl set env deployment announcer -n station VOICE=anna
kubectl get pods -n station -l app=luggage -o name > heavy.txt
