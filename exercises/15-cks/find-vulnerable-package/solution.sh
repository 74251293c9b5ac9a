grep -A2 '"log4j-core"' scene/*.spdx.json
kubectl scale deployment shipping --replicas=0
