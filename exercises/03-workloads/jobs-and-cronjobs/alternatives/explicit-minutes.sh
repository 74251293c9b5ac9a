answer pod-count three
kubectl delete job db-import
sed 's/2000/200/' scene/db-import.yaml | kubectl create -f -
kubectl create job thumbnails --image=busybox --dry-run=client -o json -- echo done | jq '.spec += {completions: 6, parallelism: 2, completionMode: "Indexed"}' | kubectl create -f -
kubectl create cronjob cleanup --image=busybox --schedule='0,10,20,30,40,50 * * * *' --dry-run=client -o json -- echo cleaned | jq '.spec.concurrencyPolicy = "Forbid"' | kubectl create -f -
