replicas: 2
maxAge: 60
