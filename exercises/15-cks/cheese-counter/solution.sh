kubectl scale deployment gouda --replicas=0
