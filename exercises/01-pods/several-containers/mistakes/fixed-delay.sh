# catches: kiosk
# message: restarted
kubectl patch deployment kiosk -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"wait-for-archive","image":"busybox:1.36","command":["sh","-c","sleep 5"]}]}}}}'
sleep 20
