apiVersion: v1
kind: ConfigMap
metadata:
  name: app
data:
  start.sh: |
    mkdir -p /var/shop/cache
    if [ -e /var/shop/web.lock ]; then
      echo "/var/shop/web.lock exists: is another process building the list of teas?" >&2
      exit 1
    fi
    touch /var/shop/web.lock
    trap 'rm -f /var/shop/web.lock' EXIT
    sleep 3 # Building the list takes a moment.
    echo jasmine > /var/shop/cache/teas
    exec tea-shop
