# catches: kubeconfig
# message: not-in-the-group
openssl genrsa -out dana.key 2048
openssl req -new -key dana.key -subj /CN=dana -out dana.csr
printf 'apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata: { name: dana }\nspec:\n  signerName: kubernetes.io/kube-apiserver-client\n  usages: [client auth]\n  request: %s\n' $(base64 -w0 dana.csr) | kubectl apply -f -
kubectl certificate approve dana
sleep 2
kubectl get csr dana -o jsonpath='{.status.certificate}' | base64 -d > dana.crt
kubectl config --kubeconfig dana.conf set-cluster kubernetes --server=https://172.18.0.2:6443
kubectl config --kubeconfig dana.conf set-credentials dana --client-certificate=dana.crt --client-key=dana.key
kubectl config --kubeconfig dana.conf set-context dana --cluster=kubernetes --user=dana
kubectl config --kubeconfig dana.conf use-context dana
