# catches: install-driver
# message: not-bound
echo '{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"disk"},"provisioner":"disk.csi.example.com"}' | kubectl apply -f -
