sed -i 's/ indent 4/ nindent 4/; s/cofee/coffee/' scene/menu/templates/board.yaml
helm upgrade --install station scene/menu -f scene/station.yaml --wait
echo 'coffee: 5' > price.yaml
helm upgrade station scene/menu -f scene/station.yaml -f price.yaml --wait
helm upgrade station scene/menu -f scene/station.yaml -f price.yaml --set-string tag=9.9
sleep 5
helm rollback station --wait
