# catches: manifest
# message: object-removed
kubectl create cronjob cleanup --image=busybox:1.36 --schedule='0 6 * * *' --dry-run=client -o yaml -- echo cleaned > scene/legacy.yaml
