# catches: chart
# message: no-price
sed -i 's/ indent 4/ nindent 4/' scene/menu/templates/board.yaml
helm install station scene/menu -f scene/station.yaml --wait
