kubectl scale deployment room-2 --replicas=0
