# A client in the namespace billing that calls the Service catalog in the namespace shop.
apiVersion: apps/v1
kind: Deployment
metadata: { name: invoicer, namespace: billing }
spec:
  selector: { matchLabels: { app: invoicer } }
  template:
    metadata: { labels: { app: invoicer } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: busybox:1.36
          env:
            - { name: CATALOG_HOST, value: catalog }
          command:
            - sh
            - -c
            - while sleep 3; do wget -q -T 2 -O /dev/null http://$CATALOG_HOST && echo synced || echo "cannot reach $CATALOG_HOST"; done
---
# A client that calls the Service catalog from the same namespace.
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront, namespace: shop }
spec:
  selector: { matchLabels: { app: storefront } }
  template:
    metadata: { labels: { app: storefront } }
    spec:
      terminationGracePeriodSeconds: 1
      dnsPolicy: Default
      containers:
        - name: app
          image: busybox:1.36
          command:
            - sh
            - -c
            - while sleep 3; do wget -q -T 2 -O /dev/null http://catalog && echo "prices loaded" || echo "price lookup failed"; done
