# catches: invoicer
# message: egress-too-wide
kubectl patch networkpolicy invoicer --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{}}]'
