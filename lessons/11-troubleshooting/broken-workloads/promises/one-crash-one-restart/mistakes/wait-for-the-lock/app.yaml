apiVersion: v1
kind: ConfigMap
metadata:
  name: app
data:
  start.sh: |
    mkdir -p /var/shop/cache
    while [ -e /var/shop/web.lock ]; do echo waiting; sleep 2; done
    touch /var/shop/web.lock
    sleep 3 # Building the list takes a moment.
    echo jasmine > /var/shop/cache/teas
    exec tea-shop
