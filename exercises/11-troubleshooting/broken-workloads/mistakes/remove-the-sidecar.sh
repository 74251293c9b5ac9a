# catches: reports
# message: containers-changed
kubectl patch deployment reports -p '{"spec":{"template":{"spec":{"containers":[{"name":"exporter","$patch":"delete"}]}}}}'
