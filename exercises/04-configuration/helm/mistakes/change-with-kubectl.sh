# catches: change-value
# message: by-hand
sed -i 's/ indent 4/ nindent 4/; s/maxage/maxAge/' scene/frontend/templates/deployment.yaml
helm install shop scene/frontend -f scene/shop-values.yaml --wait
kubectl set env deployment/shop CACHE_CONTROL="max-age=300"
