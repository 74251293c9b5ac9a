life-and-death:
  - title: another container comes first
    task: fix-image
    run: |
      kubectl set image deployment/web web=wordpress:6.8
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"helper","image":"busybox:1.36","command":["sleep","1d"]}]}}}}'
  - title: another container comes first
    task: set-variable
    run: |
      kubectl set env deployment/mailer SMTP_HOST=smtp.example.com
      kubectl patch deployment mailer -p '{"spec":{"template":{"spec":{"containers":[{"name":"helper","image":"busybox:1.36","command":["sleep","1d"]}]}}}}'
  - title: paused
    task: fix-image
    failsWith: no-shop
    run: |
      kubectl set image deployment/web web=nginx
      kubectl rollout status deployment web
      kubectl rollout pause deployment web
      kubectl set image deployment/web web=wordpress:6.8
  - title: settings lost
    task: fix-image
    failsWith: no-shop
    run: |
      kubectl delete deployment web
      kubectl create deployment web --image=wordpress:6.8 -- sleep 1d
  - title: a variable in braces
    task: missing-variable
    run: |
      answer missing-variable '${SMTP_HOST}'
probes:
  - title: liveness failure ignored
    task: liveness-probe
    failsWith: never-fails
    run: |
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"exec":{"command":["sh","-c","curl -f localhost/readme.html || true"]}}}]}}}}'
  - title: slow liveness needs database
    task: liveness-probe
    failsWith: needless-restart
    run: |
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"httpGet":{"path":"/","port":80},"periodSeconds":60,"failureThreshold":5}}]}}}}'
  - title: another container comes first
    task: readiness-probe
    run: |
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"tcpSocket":{"port":80}}}]}}}}'
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"helper","image":"busybox:1.36","command":["sleep","1d"]}]}}}}'
  - title: late failure ignored
    task: readiness-probe
    failsWith: no-connection
    run: |
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"exec":{"command":["sh","-c","curl localhost; true"]},"initialDelaySeconds":15}}]}}}}'
  - title: three replicas with a delayed startup probe
    task: slow-start
    run: |
      kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"indexer","startupProbe":{"tcpSocket":{"port":80},"initialDelaySeconds":60}}]}}}}'
      kubectl scale deploy search --replicas=3
  - title: long delay
    task: slow-start
    run: |
      kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"indexer","startupProbe":{"tcpSocket":{"port":80},"initialDelaySeconds":180}}]}}}}'
  - title: readiness changed
    task: slow-start
    failsWith: probe-gone
    run: |
      kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"indexer","startupProbe":{"httpGet":{"path":"/","port":80},"periodSeconds":5,"failureThreshold":20}}]}}}}'
      kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"indexer","readinessProbe":{"initialDelaySeconds":45}}]}}}}'
resources:
  - title: another container comes first
    task: memory-limit
    run: |
      kubectl set resources deployment thumbnailer --limits=memory=300Mi
      kubectl patch deployment thumbnailer -p '{"spec":{"template":{"spec":{"containers":[{"name":"helper","image":"busybox:1.36","command":["sleep","1d"]}]}}}}'
  - title: pod level
    task: guaranteed
    run: |
      kubectl get deployment db -o json | jq '.spec.template.spec |= (.containers[0].resources = {} | .resources = {requests: {cpu: "500m", memory: "1Gi"}, limits: {cpu: "500m", memory: "1Gi"}})' | kubectl replace -f -
several-containers:
  - title: address from variable
    task: init-container
    run: |
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"w","image":"busybox:1.36","command":["sh","-c","until wget -qO- -T 2 $CATALOG_SERVICE_HOST; do sleep 2; done"]}]}}}}'
  - title: delay that names catalog
    task: init-container
    failsWith: no-request
    run: |
      kubectl patch deployment web -p '{"spec":{"template":{"spec":{"initContainers":[{"name":"w","image":"busybox:1.36","command":["sh","-c","echo waiting for catalog; sleep 120"]}]}}}}'
  - title: two completions
    task: sidecar
    run: |
      cat > sales-report.yaml <<'END'
      apiVersion: batch/v1
      kind: Job
      metadata: { name: sales-report }
      spec:
        completions: 2
        template:
          spec:
            restartPolicy: Never
            terminationGracePeriodSeconds: 2
            volumes:
            - { name: logs, emptyDir: {} }
            initContainers:
            - name: log-forwarder
              restartPolicy: Always
              image: busybox:1.36
              command: [sh, -c, 'touch /logs/report.log; tail -f /logs/report.log']
              volumeMounts:
              - { name: logs, mountPath: /logs }
            containers:
            - name: generator
              image: busybox:1.36
              command: [sh, -c, 'for page in 1 2 3 4; do echo "page $page" >> /logs/report.log; sleep 1; done']
              volumeMounts:
              - { name: logs, mountPath: /logs }
      END
      kubectl replace --force -f sales-report.yaml
