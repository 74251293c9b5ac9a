# catches: station
# message: too-few
sed -i 's/ indent 4/ nindent 4/; s/cofee/coffee/' scene/menu/templates/board.yaml
helm install station scene/menu -f scene/station.yaml --wait
helm upgrade station scene/menu --set coffee=5 --wait
