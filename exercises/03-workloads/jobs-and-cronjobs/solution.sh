sleep 30
answer how-many 3
sed -i 's/2000/200/' scene/bakery.yaml
kubectl replace --force -f scene/bakery.yaml
kubectl create job rolls --image=busybox --dry-run=client -o yaml -- sh -c 'sleep 5; echo tray $JOB_COMPLETION_INDEX is done' > rolls.yaml
sed -i 's/^spec:$/spec:\n  completions: 6\n  parallelism: 2\n  completionMode: Indexed/' rolls.yaml
kubectl apply -f rolls.yaml
kubectl create cronjob sweep --image=busybox --schedule='*/10 * * * *' -- echo swept
kubectl patch cronjob sweep -p '{"spec":{"concurrencyPolicy":"Forbid"}}'
