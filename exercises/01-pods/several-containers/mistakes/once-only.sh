# catches: kiosk
# message: gave-up
kubectl patch deployment kiosk -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"patience","image":"busybox:1.36","command":["sh","-c","sleep 5"]}]}}}}'
sleep 20
