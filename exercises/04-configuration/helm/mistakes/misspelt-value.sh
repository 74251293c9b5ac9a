# catches: chart
# message: not-rendered
sed -i 's/ indent 4/ nindent 4/' scene/frontend/templates/deployment.yaml
helm install shop scene/frontend -f scene/shop-values.yaml --wait
