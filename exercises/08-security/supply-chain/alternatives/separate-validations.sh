answer sbom reports:3.0
pod=$(kubectl logs -n kube-system kube-apiserver-control-plane | grep /exec | grep backup-agent | jq -r .objectRef.name)
kubectl label pod $pod app=isolated --overwrite
echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"isolated"},"spec":{"podSelector":{"matchLabels":{"app":"isolated"}},"policyTypes":["Ingress","Egress"]}}' | kubectl apply -f -
echo '{"apiVersion":"node.k8s.io/v1","kind":"RuntimeClass","metadata":{"name":"sandbox"},"handler":"runsc"}' | kubectl apply -f -
kubectl get deployment code-runner -o json | jq '.spec.template.spec.runtimeClassName = "sandbox"' | kubectl replace -f -
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: images }
spec:
  matchConstraints:
    resourceRules:
    - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE] }
  matchConditions:
  - { name: scope, expression: "request.namespace != 'kube-system'" }
  validations:
  - expression: "object.spec.containers.all(c, c.image.contains('@'))"
  - expression: "!has(object.spec.initContainers) || object.spec.initContainers.all(c, c.image.contains('@'))"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: images }
spec: { policyName: images, validationActions: [Deny] }
END
sleep 10
answer checksum gateway
echo 'cosign verify registry.example.com/web:1.0 --key=./cosign.pub' > verify.sh
echo '{"apiVersion":"security.istio.io/v1","kind":"PeerAuthentication","metadata":{"name":"strict","namespace":"payments"},"spec":{"mtls":{"mode":"STRICT"}}}' > mtls.yaml
