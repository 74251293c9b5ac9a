# catches: yacht
# message: any-pier
kubectl patch deployment yacht --type=json -p '[{"op":"remove","path":"/spec/template/spec/affinity"}]'
