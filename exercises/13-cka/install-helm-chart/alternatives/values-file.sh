kubectl create namespace shop
cat > values.yaml <<END
replicaCount: 2
workers: "12"
END
helm upgrade --install storefront scene/storefront -n shop -f values.yaml --wait
helm template preview scene/storefront -f values.yaml --set replicaCount=5 > preview.yaml
