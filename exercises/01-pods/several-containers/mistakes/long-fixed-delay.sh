# catches: kiosk
# message: no-request
kubectl patch deployment kiosk -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"wait-for-archive","image":"busybox:1.36","command":["sleep","30"]}]}}}}'
