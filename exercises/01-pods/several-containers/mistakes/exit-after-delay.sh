# catches: edition
# message: no-sidecar
sed -i 's|^        - touch /desk/edition; tail -f /desk/edition|        - sleep 6; cat /desk/edition\n        volumeMounts:\n        - { name: desk, mountPath: /desk }|' scene/edition.yaml
kubectl replace --force -f scene/edition.yaml
sleep 20
