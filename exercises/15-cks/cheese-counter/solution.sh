grep -A2 '"log4j-core"' scene/*.spdx.json
kubectl scale deployment gouda --replicas=0
