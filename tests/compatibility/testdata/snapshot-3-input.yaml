apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  finalizers: [example.com/keep, example.com/new]
data: {colour: green}
