answer sbom reports
kubectl apply -f - <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: require-digests }
spec:
  matchConstraints:
    resourceRules:
    - { apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE, UPDATE] }
  validations:
  - expression: "(object.spec.containers + object.spec.?initContainers.orValue([])).all(c, c.image.contains('@sha256:'))"
    message: every image needs a digest
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: require-digests }
spec:
  policyName: require-digests
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchExpressions:
      - { key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system] }
END
pod=$(kubectl logs -n kube-system kube-apiserver-control-plane | grep /exec | grep backup-agent | jq -r .objectRef.name)
kubectl label pod $pod app- quarantine=yes
printf 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: quarantine }\nspec:\n  podSelector: { matchLabels: { quarantine: "yes" } }\n  policyTypes: [Ingress, Egress]\n' | kubectl apply -f -
printf 'apiVersion: node.k8s.io/v1\nkind: RuntimeClass\nmetadata: { name: gvisor }\nhandler: runsc\n' | kubectl apply -f -
kubectl patch deployment code-runner -p '{"spec":{"template":{"spec":{"runtimeClassName":"gvisor"}}}}'
sleep 10
answer checksum $(sha256sum scene/*.spdx.json | grep 0b17a7db9ef0a9f71968d022c114422c51bb2b005bce025a301d953318a804df | cut -d / -f 2)
echo 'cosign verify --key cosign.pub registry.example.com/web:1.0' > verify.sh
cat > mtls.yaml <<END
apiVersion: security.istio.io/v1
kind: PeerAuthentication
metadata: { name: default, namespace: payments }
spec:
  mtls: { mode: STRICT }
END
