### no-readiness-probe
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  containers:
  - name: web
    image: nginx:1.27
    # fix: readinessProbe: {httpGet: {path: /, port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
### no-liveness-probe
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: nginx:1.27
    # fix: livenessProbe: {httpGet: {path: /, port: 80}}
### same-probes
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: nginx:1.27
    readinessProbe: {httpGet: {path: /, port: 80}}
    livenessProbe: {httpGet: {path: /, port: 80}} # fix: livenessProbe: {tcpSocket: {port: 80}}
### prestop-exceeds-grace-period
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: nginx:1.27
    lifecycle: {preStop: {exec: {command: [sh, -c, sleep 30]}}} # fix: lifecycle: {preStop: {exec: {command: [sh, -c, sleep 10]}}}
### bare-pod
apiVersion: v1
kind: Pod # fix: kind: PodTemplate
metadata: {name: web}
spec: # fix: template: {spec: {containers: [{name: web, image: 'nginx:1.27'}]}}
  containers: [{name: web, image: 'nginx:1.27'}] # fix:
### failing-cronjob
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: 0 3 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: report
            image: busybox:1.37
            command: [cat, /data/report] # fix: command: [echo, report]
### overlapping-runs
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: 0 3 * * *
  concurrencyPolicy: Allow # fix: concurrencyPolicy: Forbid
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: 'hello-world'}]}}}}
### no-starting-deadline
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: 0 3 * * *
  # fix: startingDeadlineSeconds: 300
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: 'hello-world'}]}}}}
### no-job-ttl
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec:
  # fix: ttlSecondsAfterFinished: 3600
  template: {spec: {restartPolicy: Never, containers: [{name: report, image: 'hello-world'}]}}
### unknown-probe-port
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: nginx:1.27
    ports: [{name: http, containerPort: 80}]
    livenessProbe: {httpGet: {port: web}} # fix: livenessProbe: {httpGet: {port: http}}
### unserved-probe-port
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: shop:1.0
    ports: [{containerPort: 80}]
    livenessProbe: {tcpSocket: {port: 80}}
    readinessProbe: {httpGet: {port: 8080}} # fix: readinessProbe: {httpGet: {port: 80}}
### schedule-every-minute
apiVersion: batch/v1
kind: CronJob
metadata: {name: backup}
spec:
  schedule: '* 3 * * *' # fix: schedule: '0 3 * * *'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: backup, image: 'busybox:1.37'}]
### leftover-hook
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: hook-succeeded # fix: helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: 'shop:1.0'}]
