kubectl patch deployment kiosk --type=json -p '[{"op":"add","path":"/spec/template/spec/initContainers","value":[{"name":"wait","image":"curlimages/curl","command":["sh","-c","while ! curl -sf -m 2 http://archive; do sleep 2; done"]}]}]'
sed -i 's|^      - name: courier|      initContainers:\n&\n        restartPolicy: Always\n        volumeMounts: [{ name: desk, mountPath: /desk }]|' scene/edition.yaml
kubectl delete job edition
kubectl create -f scene/edition.yaml
