kubectl patch deployment storefront -n shop -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl apply -f - <<END
apiVersion: v1
kind: ServiceAccount
metadata: { name: default, namespace: shop }
automountServiceAccountToken: false
END
