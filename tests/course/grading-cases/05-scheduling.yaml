autoscaling:
  - title: limit only
    task: cpu-request
    run: |
      kubectl set resources deployment image-resizer --limits=cpu=0.05
  - title: service recreated
    task: scale-up
    solution: {}
    run: |
      kubectl get service image-resizer -o yaml | kubectl replace --force -f -
inside-the-scheduler:
  - title: second term
    task: anti-affinity
    run: |
      kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/template/spec/affinity/podAntiAffinity","value":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,"podAffinityTerm":{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"db"}}}},{"weight":100,"podAffinityTerm":{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"web"}}}}]}}]'
  - title: the amount in bytes
    task: memory-request
    run: |
      kubectl set resources deployment indexer --requests=memory=41943040
      kubectl patch deployment indexer -p '{"spec":{"template":{"spec":{"containers":[{"name":"helper","image":"busybox:1.36","command":["sleep","1d"]}]}}}}'
priority-and-disruption:
  - title: limit added
    task: preempt
    run: |
      kubectl set resources deployment payments --limits=cpu=1
      kubectl create priorityclass business-critical --value=1000
      kubectl patch deployment payments -p '{"spec":{"template":{"spec":{"priorityClassName":"business-critical"}}}}'
  - title: others lowered
    task: preempt
    run: |
      kubectl create priorityclass low --value=-10
      kubectl patch deployment recommendations --type=merge -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      kubectl scale deploy payments --replicas=0
      kubectl patch deployment recommendations -p '{"spec":{"template":{"spec":{"priorityClassName":"low"}}}}'
      sleep 30
      kubectl scale deploy payments --replicas=1
  - title: budget for the database
    task: budget
    failsWith: budget-missing
    run: |
      kubectl create pdb db --selector=app=db --min-available=1
  - title: budget afterwards
    task: drain
    failsWith: evicted-without-budget
    run: |
      kubectl drain node-2 --ignore-daemonsets
      kubectl create pdb web --selector=app=web --min-available=2
quotas:
  - title: with minimum
    task: max-limit
    run: |
      kubectl apply -f - <<END
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
        - type: Container
          defaultRequest: { cpu: 100m }
          default: { cpu: 300m }
          min: { cpu: 100m }
          max: { cpu: 300m }
      END
      kubectl delete pods -l app=web
  - title: pod maximum
    task: max-limit
    run: |
      kubectl apply -f - <<END
      apiVersion: v1
      kind: LimitRange
      metadata: { name: defaults }
      spec:
        limits:
        - type: Container
          defaultRequest: { cpu: 100m }
          default: { cpu: 300m }
        - type: Pod
          max: { cpu: 300m }
      END
      kubectl delete pods -l app=web
  - title: lower quota
    task: default-requests
    solution: {}
    run: |
      kubectl patch quota compute --type=merge -p '{"spec":{"hard":{"requests.cpu":"900m"}}}'
where-pods-may-go:
  - title: away from node 1
    task: web-apart
    run: |
      kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"web"}}}]}}}}}}'
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"NotIn","values":["node-1"]}]}]}}}}}}}'
  - title: a second taint with the same key
    task: taint-node
    run: |
      kubectl taint node node-3 dedicated=db:NoSchedule
      kubectl taint node node-3 dedicated=db:PreferNoSchedule
  - title: same revision only
    task: web-apart
    failsWith: together-in-rollout
    run: |
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[{"matchLabelKeys":["pod-template-hash"],"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"app":"web"}}}]}}}}}}'
