# catches: rolls
# message: oven-size
kubectl create job rolls --image=busybox --dry-run=client -o yaml -- sh -c 'echo done' > rolls.yaml
sed -i 's/^spec:$/spec:\n  completions: 6\n  parallelism: 6\n  completionMode: Indexed/' rolls.yaml
kubectl apply -f rolls.yaml
