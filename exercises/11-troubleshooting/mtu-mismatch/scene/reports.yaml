apiVersion: v1
kind: Pod
metadata: { name: reports }
spec:
  nodeName: node-1
  containers:
    - { name: main, image: nicolaka/netshoot, command: [sleep, 100d] }
---
apiVersion: v1
kind: Pod
metadata: { name: orders, labels: { app: orders } }
spec:
  nodeName: node-2
  containers:
    - name: main
      image: busybox:1.36
      command: [sh, -c, "mkdir /www; echo ok > /www/health; seq 2000 > /www/export; exec httpd -f -p 80 -h /www"]
---
apiVersion: v1
kind: Service
metadata: { name: orders }
spec:
  selector: { app: orders }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: invoices, labels: { app: invoices } }
spec:
  nodeName: node-3
  containers:
    - name: main
      image: busybox:1.36
      command: [sh, -c, "mkdir /www; echo ok > /www/health; seq 2000 > /www/export; exec httpd -f -p 80 -h /www"]
---
apiVersion: v1
kind: Service
metadata: { name: invoices }
spec:
  selector: { app: invoices }
  ports: [{ port: 80 }]
