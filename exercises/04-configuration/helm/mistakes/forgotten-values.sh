# catches: install
# message: too-few
sed -i 's/ indent 4/ nindent 4/; s/maxage/maxAge/' scene/frontend/templates/deployment.yaml
helm install shop scene/frontend -f scene/shop-values.yaml --wait
helm upgrade shop scene/frontend --set maxAge=300 --wait
