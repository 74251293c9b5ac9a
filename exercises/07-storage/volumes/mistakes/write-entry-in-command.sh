# catches: guests
# message: changed
kubectl patch deployment hut -p '{"spec":{"template":{"spec":{"containers":[{"name":"keeper","command":["sh","-c","mkdir /book; echo Anna was here > /book/guests; sleep 1d"]}]}}}}'
