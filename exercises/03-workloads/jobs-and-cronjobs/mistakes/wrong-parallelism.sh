# catches: indexed-job
# message: wrong-parallelism
kubectl create job thumbnails --image=busybox --dry-run=client -o yaml -- sh -c 'echo done' > thumbnails.yaml
sed -i 's/^spec:$/spec:\n  completions: 6\n  parallelism: 6\n  completionMode: Indexed/' thumbnails.yaml
kubectl apply -f thumbnails.yaml
