kubectl patch deployment kiosk -n station -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl apply -f - <<END
apiVersion: v1
kind: ServiceAccount
metadata: { name: default, namespace: station }
automountServiceAccountToken: false
END
