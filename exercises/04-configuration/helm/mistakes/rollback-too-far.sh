# catches: price
# message: old-price
sed -i 's/ indent 4/ nindent 4/; s/cofee/coffee/' scene/menu/templates/board.yaml
helm install station scene/menu -f scene/station.yaml --wait
helm upgrade station scene/menu --reuse-values --set coffee=5 --wait
helm upgrade station scene/menu --reuse-values --set tag=9.9
sleep 10
helm rollback station 1 --wait
