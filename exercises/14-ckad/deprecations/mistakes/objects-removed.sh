# catches: file
# message: object-removed
kubectl create cronjob dusting --image=busybox:1.36 --schedule='0 6 * * *' --dry-run=client -o yaml -- echo dusted > scene/museum.yaml
