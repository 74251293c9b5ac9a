sed -i 's/ indent 4/ nindent 4/; s/maxage/maxAge/' scene/frontend/templates/deployment.yaml
helm upgrade --install shop scene/frontend -f scene/shop-values.yaml --wait
echo 'maxAge: 300' > cache.yaml
helm upgrade shop scene/frontend -f scene/shop-values.yaml -f cache.yaml --wait
helm upgrade shop scene/frontend -f scene/shop-values.yaml -f cache.yaml --set-string tag=9.9
sleep 5
helm rollback shop --wait
