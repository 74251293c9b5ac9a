kubectl set env deployment/invoicer -n billing CATALOG_HOST=catalog.shop.svc.cluster.local
kubectl patch deployment storefront -n shop -p '{"spec":{"template":{"spec":{"dnsPolicy":"None","dnsConfig":{"nameservers":["10.96.0.10"],"searches":["shop.svc.cluster.local"]}}}}}'
kubectl delete statefulset cache -n shop
sleep 5
sed 's/serviceName: cache$/serviceName: cache-headless/' scene/shop.yaml | kubectl apply -f -
answer lookup-count five
