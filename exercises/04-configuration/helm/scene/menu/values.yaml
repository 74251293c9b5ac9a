replicas: 1
# The price of a coffee, in euros.
coffee: 3
# The image tag. Defaults to the chart's appVersion.
tag: ""
