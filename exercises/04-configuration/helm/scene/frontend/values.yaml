replicas: 1
# How long clients may cache a response, in seconds.
maxAge: 30
# The image tag. Defaults to the chart's appVersion.
tag: ""
