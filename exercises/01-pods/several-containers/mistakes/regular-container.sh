# catches: edition
# message: job-incomplete
sed -i 's|^        - touch /desk/edition; tail -f /desk/edition|&\n        volumeMounts:\n        - { name: desk, mountPath: /desk }|' scene/edition.yaml
kubectl replace --force -f scene/edition.yaml
sleep 20
