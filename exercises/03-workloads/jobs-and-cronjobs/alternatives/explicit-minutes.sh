answer how-many three
kubectl delete job cake
sed 's/2000/200/' scene/bakery.yaml | kubectl create -f -
kubectl create job rolls --image=busybox --dry-run=client -o json -- echo done | jq '.spec += {completions: 6, parallelism: 2, completionMode: "Indexed"}' | kubectl create -f -
kubectl create cronjob sweep --image=busybox --schedule='0,10,20,30,40,50 * * * *' --dry-run=client -o json -- echo swept | jq '.spec.concurrencyPolicy = "Forbid"' | kubectl create -f -
