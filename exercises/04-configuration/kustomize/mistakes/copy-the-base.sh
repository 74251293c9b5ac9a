# catches: no-copy
# message: copied
cp -r scene/base scene/city
sed -i 's/nginx:1.27/nginx:1.28/; s/replicas: 1/replicas: 3/' scene/city/tent.yaml
echo 'namePrefix: city-' >> scene/city/kustomization.yaml
