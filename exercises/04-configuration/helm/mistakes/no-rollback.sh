# catches: rollback
# message: not-rolled-back
sed -i 's/ indent 4/ nindent 4/; s/maxage/maxAge/' scene/frontend/templates/deployment.yaml
helm install shop scene/frontend -f scene/shop-values.yaml --wait
helm upgrade shop scene/frontend --reuse-values --set maxAge=300 --wait
helm upgrade shop scene/frontend --reuse-values --set tag=9.9
