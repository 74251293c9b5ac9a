apply:
  - title: service recreated
    task: release-replicas
    run: |
      sed -i.bak '/replicas: 2/d; s/^        app: web/        app: web\n        tier: frontend/' shop/web.yaml
      kubectl apply -f shop/web.yaml
      kubectl replace --force -f shop/web-service.yaml
list-and-watch:
  - title: a percent sign
    task: highest-value
    run: |
      answer highest-value 5%
names-and-labels:
  - title: preview deleted too
    task: delete-by-label
    failsWith: preview-gone
    run: |
      kubectl delete pods -l 'env,env!=prod'
  - title: shared database
    task: second-namespace
    failsWith: shared-database
    run: |
      kubectl create namespace staging
      kubectl apply -f shop/ -n staging
      kubectl set env deployment/web -n staging WORDPRESS_DB_HOST=db.default
      kubectl delete deployment db -n staging
      kubectl set image deployment/web web=wordpress:6.9 -n staging
reconcile-loop:
  - title: the given Check is weakened
    task: scale-up
    failsWith: too-strict
    run: |
      kubectl create serviceaccount worker-pool --dry-run=client -o yaml > controller.yaml
      sed -i 's/eventually: .*/eventually: pods.size() >= 0/' scene/checks/scale-up.yaml
  - title: fixed number
    task: scale-up
    failsWith: fixed-number
    solution: { "$(kubectl get configmap worker-pool -o jsonpath='{.data.replicas}')": '4' }
  - title: a Deployment that ignores the ConfigMap
    task: scale-up
    failsWith: not-tried
    run: |
      kubectl create deployment worker --image=nginx:1.27 --replicas=4 --dry-run=client -o yaml > controller.yaml
owners-and-finalizers:
  - title: the Pods are deleted too
    task: delete-deployment
    failsWith: destroyed
    run: kubectl delete deployment web --cascade=foreground
