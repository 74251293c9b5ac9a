answer who-deleted ci-deployer
cat scene/encryption.yaml | ssh control-plane 'cat > /etc/kubernetes/pki/encryption.yaml'
ssh control-plane sed -i s/RequestResponse/Metadata/ /etc/kubernetes/pki/audit.yaml
sh scene/flag.sh encryption-provider-config=/etc/kubernetes/pki/encryption.yaml
sh scene/flag.sh profiling=false
sleep 40
kubectl get secrets -o json | kubectl replace -f -
cat > confined.yaml <<END
apiVersion: v1
kind: Pod
metadata: { name: confined }
spec:
  securityContext:
    appArmorProfile: { type: Localhost, localhostProfile: k8s-deny-write }
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
END
