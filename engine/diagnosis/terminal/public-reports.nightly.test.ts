import { describe, expect, test } from 'vitest'
import {
  answerTo,
  clusterAfter,
  manifest,
  rootsAfter,
  script,
  service,
  template,
  workload,
  writing,
} from '../../../tests/diagnosis/reports.ts'

const APPLY = 'kubectl apply -f app.yaml'
const file = (content) => writing('app.yaml', content)
const UPDATE = 'kubectl set image deployment/web web=nginx:1.26'
const get = (address) => `kubectl exec box -- wget -qO- -T 2 ${address}`
const expectRoot = (_, root, steps) => expect(rootsAfter(steps)[0]).toBe(root)

describe('the live object and the file', () => {
  const fromField = workload({ env: [{ name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }] })
  const withBoth = workload({
    env: [{ name: 'NODE', value: 'a', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
  })
  const setEnv = 'kubectl set env deployment/web NODE=fixed'
  const halfCore = workload({ resources: { requests: { cpu: '0.5' } } })

  test.each([
    ['a value that apply keeps', 'field-kept-from-live-object', [file(fromField), APPLY, setEnv, APPLY]],
    ['a value that the file has too', 'field-invalid', [file(fromField), APPLY, setEnv, file(withBoth), APPLY]],
    [
      'a port that apply keeps',
      'field-kept-from-live-object',
      [file(service()), 'kubectl create -f app.yaml', file(service({ port: 81 })), APPLY],
    ],
    ['a variable that was added', 'observed-live-differs', [file(workload()), APPLY, setEnv, 30, APPLY]],
    ['an image that was changed', 'observed-live-differs', [file(workload()), APPLY, UPDATE, 30]],
    [
      'defaults, a quantity, and replicas that the file leaves open',
      undefined,
      [file(halfCore), APPLY, 'kubectl scale deployment/web --replicas=2', 200],
    ],
  ])('%s: %s', expectRoot)

  test('a fault is shown with what the file lacks', () => {
    const it = clusterAfter([
      file(workload({ name: 'old' })),
      'kubectl create -f app.yaml',
      file(workload()),
      APPLY,
      40,
    ])
    expect(answerTo(it, 'why')).toMatch(/Compared with your files: .*containers\[old\]`, which `app.yaml` lacks/)
  })
})

test.each([
  ['--labels=role=client', 'policy-allows-other-port'],
  ['', 'policy-blocks-connection'],
])('a request from `kubectl run --rm %s` is followed to the policy: %s', (flag, root) => {
  const ingress = [{ from: [{ podSelector: { matchLabels: { role: 'client' } } }], ports: [{ port: 8080 }] }]
  const steps = [
    'kubectl apply -f add-ons/kube-network-policies.yaml',
    'kubectl create deployment web --image=nginx',
    'kubectl expose deployment web --port=8080 --target-port=80',
    file(manifest('networking.k8s.io/v1', 'NetworkPolicy', 'web', { spec: { podSelector: {}, ingress } })),
    APPLY,
    30,
    `kubectl run client --rm -i --restart=Never --image=busybox ${flag} -- wget -qO- -T 2 web:8080`,
  ]
  expect(rootsAfter(steps)[0]).toBe(root)
})

test('an autoscaler that looks for its target in another API group gets the right one', () => {
  const spec = { maxReplicas: 3, scaleTargetRef: { apiVersion: 'extensions/v1beta1', kind: 'Deployment', name: 'web' } }
  const autoscaler = manifest('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { spec })
  const it = clusterAfter([file(workload()), APPLY, file(autoscaler), APPLY, 40])
  expect(answerTo(it, 'why --fix')).toContain('`apps/v1`')
})

describe('Helm', () => {
  const create = 'helm create app'
  const killed = (command) => [`helm ${command} app ./app --wait --set image.tag=nope &`, 'sleep 5', 'kill -9 %1']
  const rendering = (text) => [create, writing('app/templates/x.yaml', text), 'helm template app ./app']
  const hook = (when) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'migrate', annotations: { 'helm.sh/hook': when } },
    spec: { template: template(script('true'), { restartPolicy: 'Never', serviceAccountName: 'other' }) },
  })
  const installing = (content) => [
    create,
    writing('app/templates/x.yaml', content),
    'helm install app ./app --timeout 20s',
  ]

  test.each([
    ['a killed upgrade', [create, 'helm install app ./app', ...killed('upgrade')], 'helm rollback app 1 -n default'],
    [
      'a killed installation',
      [create, ...killed('install')],
      'kubectl delete secret sh.helm.release.v1.app.v1 -n default',
    ],
  ])('%s is cured by the command of the answer', (_, steps, command) => {
    const upgrade = 'helm upgrade --install app ./app'
    expect(rootsAfter([...steps, upgrade])).toEqual(['helm-release-pending'])
    const it = clusterAfter([...steps, upgrade])
    expect(answerTo(it, 'why --fix')).toContain(command)
    expect(it.run(`${command} && ${upgrade}`).code).toBe(0)
  })

  test.each([
    ['a name in use', 'helm-name-in-use', [create, 'helm install app ./app', 'helm install app ./app']],
    [
      'a kept history',
      'helm-release-uninstalled',
      [create, 'helm install app ./app', 'helm uninstall app --keep-history', 'helm upgrade app ./app'],
    ],
    ['a wait', 'image-tag-not-found', [create, 'helm install app ./app --wait --timeout 30s --set image.tag=nope']],
    ['a hook before the objects', 'helm-hook-order', installing(hook('pre-install'))],
    [
      'an early hook, asked about later',
      'helm-hook-order',
      [...installing(hook('pre-install')), 60, 'kubectl get jobs'],
    ],
    [
      'an early hook of a revision that a good one has followed',
      'admission-reference-missing',
      [...installing(hook('pre-install')), 'helm upgrade app ./app --set image.tag=1.27', 60],
    ],
    ['an early hook without Helm', 'admission-reference-missing', [file(hook('pre-install')), APPLY, 60]],
    [
      'an early hook with a typo',
      'admission-reference-missing',
      ['kubectl create serviceaccount others', ...installing(hook('pre-install'))],
    ],
    ['a hook after them', 'admission-reference-missing', installing(hook('post-install'))],
    ['a number', 'unquoted-string', installing(manifest('v1', 'ConfigMap', 'c', { data: { port: 80 } }))],
    ['a field', 'undeclared-field', installing(manifest('v1', 'ConfigMap', 'c', { spec: { port: 80 } }))],
    ['the dot in a loop', 'helm-scope', rendering('{{ range list "a" }}{{ .Values.x }}{{ end }}')],
    ['a key that is not set', 'helm-nil-value', rendering('{{ .Values.x.y }}')],
    ['a named template', 'helm-named-template', rendering('{{ include "nope" . }}')],
    ['a dash', 'helm-dash-in-key', rendering('{{ .Values.my-key }}')],
    ['a type', 'helm-argument-type', rendering('{{ .Values.service.port | b64enc }}')],
    [
      '--reuse-values',
      'helm-reused-values',
      [
        create,
        'helm install app ./app',
        writing('app/templates/x.yaml', '{{ .Values.x.y }}'),
        'helm upgrade app ./app --reuse-values',
      ],
    ],
    [
      'a rollback',
      'helm-rolled-back',
      [create, 'helm install app ./app --rollback-on-failure --timeout 20s --set image.tag=nope'],
    ],
    [
      'an object of another release',
      'helm-other-release',
      [...installing(manifest('v1', 'ConfigMap', 'c', {})), 'helm install b ./app'],
    ],
    [
      'an object of no release',
      'helm-foreign-object',
      ['kubectl create configmap c', ...installing(manifest('v1', 'ConfigMap', 'c', {}))],
    ],
    [
      'a version',
      'helm-kube-version',
      [create, 'echo "kubeVersion: <1.20.0" >> app/Chart.yaml', 'helm install app ./app'],
    ],
    ['--set', 'helm-set-syntax', [create, 'helm template app ./app --set a']],
    ['a release name', 'helm-release-name', [create, 'helm install App_1 ./app']],
  ])('%s: %s', expectRoot)
})

describe('kustomize', () => {
  const overlay = (text) => [
    'mkdir base prod',
    writing('base/app.yaml', workload()),
    writing('base/kustomization.yaml', 'resources: [app.yaml]\nconfigMapGenerator: [{name: c, literals: [a=b]}]'),
    writing('prod/kustomization.yaml', text),
    'kubectl kustomize prod',
  ]
  const onBase = (text) => overlay(`resources: [../base]\n${text}`)

  test.each([
    ['kustomize-outside-root', overlay('resources: [../base/app.yaml]')],
    ['kustomize-merge-target', onBase('configMapGenerator: [{name: d, behavior: merge, literals: [a=b]}]')],
    ['kustomize-generator-exists', onBase('configMapGenerator: [{name: c, literals: [a=c]}]')],
    ['kustomize-patch-entry', onBase('patches: [patch.yaml]')],
    [
      'kustomize-patch-path',
      onBase(`patches: [{target: {kind: Deployment}, patch: '[{"op":"add","path":"/spec/a/b","value":1}]'}]`),
    ],
  ])('%s', (root, steps) => expectRoot('', root, steps))
})

describe('docker', () => {
  const build = (text) => [writing('Dockerfile', text), 'docker build -t app:1 .']

  test.each([
    ['docker-subcommand', ['docker pul nginx']],
    ['docker-no-context', ['docker build -t app']],
    ['docker-no-dockerfile', ['docker build -t app .']],
    ['docker-no-from', build('FORM busybox')],
    ['docker-instruction', build('FROM busybox\nCOYP a b')],
    ['docker-copy-source', build('FROM busybox\nCOPY a b')],
    ['docker-run-step', build('FROM busybox\nRUN false')],
    ['docker-reference', ['docker pull App']],
    ['docker-image-not-local', ['docker push app']],
    ['docker-image-not-in-registry', ['docker pull nginx:nope']],
    ['docker-push-denied', [...build('FROM busybox'), 'docker tag app:1 other/app:1', 'docker push other/app:1']],
    [
      'docker-push-registry',
      [...build('FROM busybox'), 'docker tag app:1 ghcr.io/a/app:1', 'docker push ghcr.io/a/app:1'],
    ],
    ['docker-program', ['docker run busybox bash']],
    ['image-only-on-workstation', [...build('FROM nginx'), workload({ image: 'app:1' }), 20]],
    ['image-not-found', [...build('FROM nginx'), workload({ image: 'app:2' }), 20]],
  ])('%s', (root, steps) => expectRoot('', root, steps))
})

describe('workloads', () => {
  const onHostPort = (spec) => [workload({ ports: [{ containerPort: 80, hostPort: 80 }] }, {}, spec), 20]
  const statefulSet = (spec) => workload({}, {}, { serviceName: 'web', ...spec }, 'StatefulSet')
  const updated = (spec) => [statefulSet(spec), 20, 'kubectl set image statefulset/web web=nginx:1.26', 30]
  const cronJob = (text, spec) => [
    manifest('batch/v1', 'CronJob', 'web', {
      spec: {
        schedule: '* * * * *',
        jobTemplate: { spec: { template: template(script(text), { restartPolicy: 'Never' }) } },
        ...spec,
      },
    }),
    150,
  ]

  test('a rollout lacks room only if its own old Pods hold it', () => {
    expect(rootsAfter([...onHostPort({ replicas: 2 }), UPDATE, 30])).toEqual([
      'host-port-taken',
      'rollout-needs-spare-room',
    ])
    expect(rootsAfter([...onHostPort({ replicas: 3 }), UPDATE, 30])).toEqual(['host-port-taken'])
  })

  test.each([
    [
      'a paused rollout',
      'observed-paused',
      [
        workload(),
        20,
        'kubectl rollout pause deployment/web',
        UPDATE,
        'kubectl rollout status deployment/web --timeout=5s',
      ],
    ],
    ['OnDelete', 'observed-update-held', updated({ updateStrategy: { type: 'OnDelete' } })],
    ['a partition', 'observed-update-held', updated({ updateStrategy: { rollingUpdate: { partition: 1 } } })],
    [
      'minReadySeconds',
      'min-ready-seconds',
      [workload({}, {}, { minReadySeconds: 300 }), 'kubectl rollout status deployment/web --timeout=30s'],
    ],
    [
      'a slow start',
      'progress-deadline',
      [
        workload(
          { readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 40 } },
          {},
          { progressDeadlineSeconds: 10 },
        ),
        'kubectl rollout status deployment/web',
      ],
    ],
    ['the same tag', 'observed-template-unchanged', [workload(), 20, workload()]],
    [
      'a later variable',
      'observed-forward-reference',
      [
        workload({
          env: [
            { name: 'URL', value: '$(HOST):1' },
            { name: 'HOST', value: 'h' },
          ],
        }),
        20,
      ],
    ],
    [
      'an earlier variable',
      undefined,
      [
        workload({
          env: [
            { name: 'HOST', value: 'h' },
            { name: 'URL', value: '$(HOST):1' },
          ],
        }),
        20,
      ],
    ],
    [
      'a hook that hangs',
      'container-hook-running',
      [workload({ lifecycle: { postStart: { exec: { command: ['sleep', '999'] } } } }), 90],
    ],
    [
      'line endings',
      'app-interpreter-missing',
      [
        manifest('v1', 'ConfigMap', 'c', { data: { run: '#!/bin/sh\r\nsleep 999\r\n' } }),
        workload(
          { command: ['/s/run'], volumeMounts: [{ name: 'v', mountPath: '/s' }] },
          { volumes: [{ name: 'v', configMap: { name: 'c', defaultMode: 0o755 } }] },
        ),
        30,
      ],
    ],
    [
      'localhost for a Service',
      'app-localhost-is-own-pod',
      [
        'kubectl create service externalname db --external-name=db.example.com --tcp=5432',
        workload({ ...script('psql -h localhost'), image: 'postgres:16' }),
        40,
      ],
    ],
    [
      'localhost without one',
      'pod-port-closed',
      [workload({ ...script('psql -h localhost'), image: 'postgres:16' }), 40],
    ],
    [
      'the name of a container',
      'app-host-is-container',
      [
        workload(
          {},
          {
            containers: [
              { name: 'app', image: 'nginx:1.27' },
              { name: 'client', ...script('wget app') },
            ],
          },
        ),
        30,
      ],
    ],
    [
      'an exported Job',
      'job-generated-selector',
      [
        'kubectl create job j --image=busybox -- true; kubectl get job j -o yaml > j.yaml; kubectl delete job j',
        'kubectl create -f j.yaml',
      ],
    ],
    [
      'a pinned Pod on a tainted node',
      'taint-not-tolerated',
      ['kubectl taint node node-2 a=b:NoExecute', workload({}, { nodeName: 'node-2' }), 3],
    ],
    [
      'a pinned Pod that only bypasses the scheduler',
      undefined,
      ['kubectl taint node node-2 a=b:NoSchedule', workload({}, { nodeName: 'node-2' }), 20],
    ],
    [
      'no cluster DNS',
      'service-backend-scaled-to-zero',
      ['kubectl scale deployment coredns -n kube-system --replicas=0', 40],
    ],
    [
      'localhost in a variable',
      'app-localhost-is-own-pod',
      [
        'kubectl create deployment api --image=nginx; kubectl expose deployment api --port=80',
        workload({ ...script('wget $URL'), env: [{ name: 'URL', value: 'http://localhost:80' }] }),
        40,
      ],
    ],
    [
      'a patch without a name',
      'patch-merge-key',
      [workload(), `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"image":"a"}]}}}}'`],
    ],
    [
      'a variable twice',
      'duplicate-entries',
      [file(workload({ env: [{ name: 'A' }, { name: 'A' }] })), `${APPLY} --server-side`],
    ],
    ['a rolling update', undefined, updated({})],
    [
      'a tainted node',
      'observed-node-skipped',
      ['kubectl taint node node-1 a=b:NoSchedule', workload({}, {}, {}, 'DaemonSet'), 20],
    ],
    [
      'a preference',
      undefined,
      ['kubectl taint node node-1 a=b:PreferNoSchedule', workload({}, {}, {}, 'DaemonSet'), 20],
    ],
    ['a long run', 'observed-runs-overlap', cronJob('sleep 1000', { concurrencyPolicy: 'Forbid' })],
    ['a short run', 'observed-schedule', cronJob('true', { concurrencyPolicy: 'Forbid', startingDeadlineSeconds: 5 })],
    ['a deadline', 'cron-job-misses-deadline', cronJob('true', { startingDeadlineSeconds: 0 })],
    [
      'dropped capabilities',
      'app-capability-dropped',
      [workload({ securityContext: { capabilities: { drop: ['ALL'] } } }), 30],
    ],
    [
      'metrics-server',
      'app-kubelet-certificate',
      ['kubectl apply -f add-ons/metrics-server.yaml', 90, 'kubectl top pods'],
    ],
    [
      'the port of a headless Service',
      'service-headless-port',
      [workload(), service({ port: 81, targetPort: 80 }, { clusterIP: 'None' }), 20, get('web:81')],
    ],
    [
      'another port',
      'pod-port-closed',
      [workload(), service({ port: 81, targetPort: 80 }, { clusterIP: 'None' }), 20, get('web:82')],
    ],
    [
      'another serviceName',
      'name-under-other-service',
      [statefulSet({ serviceName: 'x' }), service({}, { clusterIP: 'None' }), 20, get('web-0.web')],
    ],
    [
      'a short ExternalName',
      'name-malformed',
      [manifest('v1', 'Service', 'x', { spec: { type: 'ExternalName', externalName: 'kubernetes' } }), 5, get('x')],
    ],
  ])('%s: %s', expectRoot)

  test.each([
    ['a rollout', [...onHostPort({ replicas: 2 }), UPDATE, 30], 'maxUnavailable","value":1'],
    [
      'the name of a container',
      [
        workload(
          {},
          {
            containers: [
              { name: 'app', image: 'nginx:1.27' },
              { name: 'client', ...script('sleep 3; wget http://app:80 && sleep 9999') },
            ],
          },
        ),
        40,
      ],
      'http://127.0.0.1:80',
    ],
  ])('%s has a fix', (_, steps, edit) => expect(answerTo(clusterAfter(steps), 'why --fix')).toContain(edit))

  test('the rollout of one replica gets no fix that stops its only Pod', () => {
    const pinned = workload(
      { ports: [{ containerPort: 80, hostPort: 80 }] },
      { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } },
    )
    expect(answerTo(clusterAfter([pinned, 20, UPDATE, 30]), 'why --fix')).not.toContain('maxUnavailable","value":1')
  })

  test('a name that kustomize has generated', () => {
    const reading = workload({ envFrom: [{ configMapRef: { name: 'conf' } }] })
    const answerBeside = (name) => answerTo(clusterAfter([`kubectl create configmap ${name}`, reading, 20]), 'why')
    expect(answerBeside('conf-4h2mbtbbt6')).toContain('kustomize has generated it')
    expect(answerBeside('conf-production')).not.toContain('kustomize')
  })

  test('peers that wait for each other', () => {
    const probing = (host) => [
      workload(
        { readinessProbe: { exec: { command: ['getent', 'hosts', host] } } },
        {},
        { serviceName: 'web', replicas: 2 },
        'StatefulSet',
      ),
      service({}, { clusterIP: 'None' }),
      90,
    ]
    expect(rootsAfter(probing('web-1.web'))).toContain('stateful-set-awaits-peers')
    expect(rootsAfter(probing('db-1.web'))).not.toContain('stateful-set-awaits-peers')
  })

  test('a data directory with other files', () => {
    const volumeMounts = [{ name: 'v', mountPath: '/var/lib/postgresql/data' }]
    const initContainers = [{ name: 'disk', ...script('mkdir -p /var/lib/postgresql/data/lost+found'), volumeMounts }]
    const database = { image: 'postgres:16', env: [{ name: 'POSTGRES_PASSWORD', value: 'secret' }], volumeMounts }
    expectRoot('', 'app-data-directory-not-empty', [
      workload(database, { initContainers, volumes: [{ name: 'v', emptyDir: {} }] }),
      40,
    ])
  })

  test('a server that is started without its entrypoint', () => {
    const env = [{ name: 'POSTGRES_PASSWORD', value: 'secret' }]
    const it = clusterAfter([workload({ image: 'postgres:16', command: ['postgres'], env }), 40])
    expect(answerTo(it, 'why --fix')).toContain('in `args` instead')
  })
})

describe('storage', () => {
  const claim = (storage) =>
    manifest('v1', 'PersistentVolumeClaim', 'data', {
      spec: { storageClassName: 'local-path', accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
    })
  const using = (pod) => [
    'kubectl apply -f add-ons/local-path-storage.yaml',
    claim('2Gi'),
    workload(
      { volumeMounts: [{ name: 'v', mountPath: '/data' }] },
      { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }], ...pod },
    ),
    40,
  ]

  test.each([
    ['claim-consumer-skips-scheduler', using({ nodeName: 'node-1' })],
    ['claim-not-expandable', [...using({}), claim('3Gi')]],
    ['claim-not-shrinkable', [...using({}), claim('1Gi')]],
  ])('%s', (root, steps) => expectRoot('', root, steps))
})

test.each([
  ['a script of a ConfigMap', 'ALL', '/scripts/run.sh', ['observed-mistake']],
  ['a capability that has nothing to do with files', 'NET_RAW', 'cp /scripts/run.sh /tmp/run.sh; /tmp/run.sh', []],
])('dropped capabilities are not blamed for a file that is not executable: %s', (_, dropped, text, further) => {
  const container = {
    ...script(text),
    securityContext: { capabilities: { drop: [dropped] } },
    volumeMounts: [{ name: 'v', mountPath: '/scripts' }],
  }
  const roots = rootsAfter([
    manifest('v1', 'ConfigMap', 'scripts', { data: { 'run.sh': '#!/bin/sh\nsleep 999\n' } }),
    workload(container, { volumes: [{ name: 'v', configMap: { name: 'scripts' } }] }),
    40,
  ])
  expect(roots).toEqual(['container-crashes', ...further])
})
