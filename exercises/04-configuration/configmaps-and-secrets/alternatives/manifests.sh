kubectl apply -f - <<END
apiVersion: v1
kind: Secret
metadata: { name: till }
stringData: { password: swordfish }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: menu-settings }
data: { language: fr }
END
kubectl rollout restart deployment/menu
kubectl rollout status deployment/menu
answer who-notices volume
