# catches: no-copy
# message: copied
cp -r scene/base scene/prod
sed -i 's/nginx:1.27/nginx:1.28/; s/replicas: 1/replicas: 3/' scene/prod/deployment.yaml
echo 'namePrefix: prod-' >> scene/prod/kustomization.yaml
