# catches: price
# message: by-hand
sed -i 's/ indent 4/ nindent 4/; s/cofee/coffee/' scene/menu/templates/board.yaml
helm install station scene/menu -f scene/station.yaml --wait
kubectl set env deployment/station MENU="Coffee 5"
