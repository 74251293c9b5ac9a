/** What a learner mistypes, leaves out or has just repaired. */
import { expect, test } from 'vitest'
import {
  answerTo,
  clusterAfter,
  manifest,
  rootsAfter,
  script,
  template,
  workload,
  writing,
} from '../../../tests/diagnosis/reports.ts'
import { SAMPLES } from '../../cluster/presets/home-files.ts'
import { lastEndedLine } from '../../cluster/terminal/typed-lines.ts'
import { terminalOf } from '../../cluster/world.ts'
import { findingsSince } from './last-line.ts'

const SITE = 'kubectl create configmap site --from-literal=index.html=hello'
const VOLUMES = { volumes: [{ name: 'site', configMap: { name: 'site' } }] }
const mounting = (mount = {}) => ({ volumeMounts: [{ name: 'site', mountPath: '/site', ...mount }] })
const env = (values) => ({ env: Object.entries(values).map(([name, value]) => ({ name, value })) })
const adding = (key) => `kubectl patch configmap site -p '{"data":{"${key}":"x"}}'`

test.each([
  ['kubectl get pods －A', 'command-look-alike'],
  ['kubectl\u3000get pods', 'command-look-alike'],
  ['kubectl get\u00a0pods', 'command-look-alike'],
  ['kubectl get pods ｜ grep box', 'command-look-alike'],
  ['kubectl apply -f web。yaml', 'command-look-alike'],
  ['kubectl set image pod/box box=busybox：1.36', 'command-look-alike'],
  ['kubectl create configmap a --from-literal=a=你好，世界', undefined],
  ['kubectl create configmap a --from-literal=tea=“green”', 'typographic-quote'],
  ['kubectl exec box -- sh -c “echo hi”', 'typographic-quote'],
  ['kubectlget pods', 'missing-space'],
  ['kubectl getpods', 'missing-space'],
  ['kubectl get pods-A', 'missing-space'],
  ['kubectl get pods - o wide', 'extra-space'],
  ['kubectl run x --image = nginx', 'extra-space'],
  ['kubectl run x -- image=nginx', 'extra-space'],
  ['kubectl logs $POD', 'empty-variable'],
  ['kubectl exec box -- echo $KUBERNETES_PORT', 'empty-variable'],
  ['kubectl exec box -- wget -qO- http://$IP', 'empty-variable'],
  [`kubectl logs "$(echo gone | awk '{print $NF}')"`, 'command-object-missing'],
  [`kubectl exec box -- sh -c 'echo $X\nls /gone'`, 'file-not-in-container'],
  ['kubectl apply -f $PWD/gone.yaml', 'command-file-missing'],
  ['kubectl create configmap a --from-literal=price=￥30', undefined],
  ['POD=gone; kubectl logs $POD', 'command-object-missing'],
  ['kubectl get pod box -o jsonpath={.status.podIp}', 'jsonpath-empty'],
  ['kubectl create rolebinding r --role=reader --serviceaccount=default:default', 'observed-broken-link'],
])('%s: %s', (line, cause) => {
  expect(rootsAfter([line])[0]).toBe(cause)
})

const NIGHTLY = manifest('batch/v1', 'CronJob', 'report', {
  spec: {
    schedule: '0 3 * * *',
    jobTemplate: {
      spec: { template: template({ envFrom: [{ secretRef: { name: 'mail' } }] }, { restartPolicy: 'Never' }) },
    },
  },
})
const CALLER = workload(script('wget -qO- -T2 http://api && sleep 9999'))

test.each([
  ['observed-broken-link', [NIGHTLY]],
  ['observed-volume-not-mounted', [SITE, workload({}, VOLUMES), 15]],
  ['app-sub-path-not-a-key', [SITE, workload(mounting({ subPath: 'about.html' }), VOLUMES), 15]],
  [
    'observed-forward-reference',
    [workload({ ...script('wget $URL'), ...env({ URL: 'http://$(HOST)/', HOST: 'api' }) }), 40],
  ],
  ['container-awaits-restart', [CALLER, 200, 'kubectl run api --image=nginx:1.27 --port=80 --expose', 15]],
  [
    'container-awaits-restart',
    [SITE, workload({ ...script('cat /site/menu'), ...mounting() }, VOLUMES), 200, adding('menu')],
  ],
  [
    'app-file-not-a-key',
    [SITE, workload({ ...script('cat /site/menu'), ...mounting() }, VOLUMES), 200, adding('other')],
  ],
  ['command-object-missing', ['PODS=(gone lost)', 'kubectl logs $PODS']],
  ['pod-awaits-retry', [workload(mounting(), VOLUMES), 700, SITE]],
  ['workload-awaits-retry', [workload({}, { serviceAccountName: 'shop' }), 200, 'kubectl create serviceaccount shop']],
])('%s (%#)', (cause, steps) => {
  expect(rootsAfter(steps)[0]).toBe(cause)
})

const DATABASE = ['kubectl run db --image=postgres:16 --env=POSTGRES_PASSWORD=first --port=5432 --expose', 40]
const client = (values) =>
  workload({
    ...script(`psql ${values.URL ? '"$URL"' : '-h db -U postgres'} -c "select 1" && sleep 9999`),
    image: 'postgres:16',
    ...env(values),
  })
const url = (password) => `postgresql://postgres:${password}@db:5432/postgres`

test.each([
  ['app-credential-differs', { PGPASSWORD: 'second' }],
  ['app-credential-differs', { URL: url('second') }],
  ['app-credential-encoded', { PGPASSWORD: btoa('first') }],
  ['observed-stray-characters', { PGPASSWORD: '"first"' }],
  ['observed-undefined-reference', { PASSWORD: 'first', URL: url('$(PASWORD)') }],
])('a refused login: %s for %j', (cause, values) => {
  expect(rootsAfter([...DATABASE, client(values), 50])[0]).toBe(cause)
})

test('the order of variables has a fix', () => {
  const it = clusterAfter([...DATABASE, client({ URL: url('$(PASSWORD)'), PASSWORD: 'first' }), 50])
  expect(answerTo(it, 'why --fix')).toMatch(/`PASSWORD` comes after it.*Fix:/)
})

test('a database keeps the password of its first start', () => {
  const database = (password) => ({
    ...manifest('v1', 'Pod', 'db', {}),
    metadata: { name: 'db', labels: { app: 'db' } },
    spec: {
      nodeName: 'node-1',
      containers: [
        {
          name: 'db',
          image: 'postgres:16',
          ...env({ POSTGRES_PASSWORD: password }),
          volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
        },
      ],
      volumes: [{ name: 'data', hostPath: { path: '/srv/db' } }],
    },
  })
  const first = [database('first'), 'kubectl expose pod db --port=5432', 40, 'kubectl delete pod db']
  expect(rootsAfter([...first, database('second'), 20, client({ PGPASSWORD: 'second' }), 50])[0]).toBe(
    'app-password-from-first-start',
  )
})

test.each([
  [['kubectl get deployment shop'], 'not have been created', false],
  [['kubectl logs -l app=shop'], 'not have been created', false],
  [[writing('shop.yaml', workload()), 'kubectl get deployment web'], '`shop.yaml` defines', false],
  [[SITE, 'kubectl delete configmap site', 'kubectl get configmap site'], 'has been deleted', false],
  [['kubectl get deployment coredns'], 'kube-system', true],
])('only an object in another namespace leads to the lesson on namespaces (%#)', (steps, words, isElsewhere) => {
  const answer = answerTo(clusterAfter(steps), 'why')
  expect(answer).toContain(words)
  expect(answer.includes('api/names-and-labels')).toBe(isElsewhere)
})

test('the answer is about the Pod that kubectl has chosen', () => {
  const it = clusterAfter([workload(), 15, 'kubectl scale deployment web --replicas=6', 15])
  const chosen = it.run('kubectl exec deploy/web -- hostname').out.trim()
  expect(it.run('kubectl get pods -l app=web -o name').out.split('\n')[0]).not.toContain(chosen)
  it.run('kubectl exec deploy/web -- nosuchtool')
  expect(answerTo(it, 'why --fix')).toContain(chosen)
})

test.each([
  ['kubectl get podz', 'kubectl get pods -A', true],
  ['kubectl get deploy coredns', 'kubectl get deploy coredns -n kube-system', true],
  ['kubectl get pod shop', 'kubectl get pod box', true],
  ['kubectl get pod shop', 'kubectl get pods', false],
  ['kubectl get pod shop', 'kubectl get pods -A', false],
  ['kubectl get podz', 'kubectl get nodes', false],
])('after %s, %s solves the problem: %s', (failed, later, isSolved) => {
  const it = clusterAfter([failed])
  const ended = lastEndedLine(terminalOf(it.world(), 'main'))
  it.run(later)
  expect(findingsSince(it.world(), terminalOf(it.world(), 'main'), ended).chains.length === 0).toBe(isSolved)
})

const headless = (run) => manifest('v1', 'Service', 'peers', { spec: { clusterIP: 'None', selector: { run } } })

test.each(['db', 'box'])('an address without a port is not taken for port 80 of a headless Service for %s', (pod) => {
  const caller = workload({ ...script('echo $DB_HOST; sleep 9999'), ...env({ DB_HOST: 'peers' }) })
  expect(clusterAfter([...DATABASE, headless(pod), caller, 20]).why()).toEqual([])
})

test('a failed lookup is not explained by a port', () => {
  const it = clusterAfter([writing('peers.yaml', headless('box')), 'kubectl exec box -- nslookup peers'])
  const ended = lastEndedLine(terminalOf(it.world(), 'main'))
  it.run('kubectl apply -f peers.yaml; sleep 60')
  expect(JSON.stringify(findingsSince(it.world(), terminalOf(it.world(), 'main'), ended).chains)).not.toContain(
    'pod-port-closed',
  )
})

test('a password that the client does not read is not blamed', () => {
  const caller = workload({
    ...script('PGPASSWORD=bad psql -h db -U postgres -c "select 1"'),
    image: 'postgres:16',
    ...env({ SMTP_PASSWORD: 'mail' }),
  })
  expect(answerTo(clusterAfter([...DATABASE, caller, 50]), 'why')).not.toContain('SMTP_PASSWORD')
})

const secret = (password) => manifest('v1', 'Secret', 'login', { data: { password: btoa(password) } })
const CLIENT_WITH_SECRET = workload({
  ...script('psql "$URL" -c "select 1" && sleep 9999'),
  image: 'postgres:16',
  env: [
    { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } },
    { name: 'URL', value: url('$(PASSWORD)') },
  ],
})

test('a password in a URL is traced to its Secret, and the answer after the repair is to wait', () => {
  const steps = [...DATABASE, secret('second'), CLIENT_WITH_SECRET, 100]
  expect(answerTo(clusterAfter(steps), 'why')).toContain('`PASSWORD` from Secret `login`')
  expect(rootsAfter([...steps, secret('first')])[0]).toBe('container-awaits-restart')
})

test('a part of a password that is taken for a host is not shown', () => {
  const it = clusterAfter([...DATABASE, secret('top@hidden/x'), CLIENT_WITH_SECRET, 50])
  expect(answerTo(it, 'why')).not.toContain('hidden')
})

test('a new label on a ConfigMap is no repair', () => {
  const failing = workload({ ...script('exit 1'), ...mounting() }, VOLUMES)
  expect(clusterAfter([SITE, failing, 200, 'kubectl label configmap site a=b']).why()).toMatchObject([
    { isTransient: false },
  ])
})

test('a file is suggested for the namespace that was asked for, and a sample does not replace an object', () => {
  const inShop = ['kubectl create namespace shop', writing('a.yaml', workload()), 'kubectl get deployment web -n shop']
  expect(answerTo(clusterAfter(inShop), 'why --fix')).toContain('kubectl apply -f a.yaml -n shop')
  const besideSample = [writing('web.yaml', SAMPLES['web.yaml'].trimEnd()), workload(), 'kubectl get service web']
  expect(answerTo(clusterAfter(besideSample), 'why --fix')).not.toContain('apply -f web.yaml')
})

test('a volume that only an injected sidecar mounts is not blamed', () => {
  const annotations = { 'sidecar.istio.io/userVolumeMount': '[{"name":"site","mountPath":"/site"}]' }
  const meshed = { ...template({}, VOLUMES), metadata: { labels: { app: 'web' }, annotations } }
  expect(rootsAfter([SITE, workload({}, {}, { template: meshed }), 15])).toEqual(['gap-in-setting'])

  const expression = `[JSONPatch{op: "add", path: "/spec/containers/-", value: Object.spec.containers{name: "cache", image: "redis:7",
    volumeMounts: [Object.spec.containers.volumeMounts{name: "site", mountPath: "/site"}]}}]`
  const admission = (kind, spec) => manifest('admissionregistration.k8s.io/v1', kind, 'sidecar', { spec })
  const policy = admission('MutatingAdmissionPolicy', {
    matchConstraints: {
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    },
    reinvocationPolicy: 'Never',
    mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression } }],
  })
  const binding = admission('MutatingAdmissionPolicyBinding', { policyName: 'sidecar' })
  expect(rootsAfter([SITE, policy, binding, 2, workload({}, VOLUMES), 20])).toEqual([])
})

test('a Secret such as user@db does not hide the connection to the Service db', () => {
  const caller = workload({
    ...script('wget -qO- -T 2 http://db:81'),
    envFrom: [{ secretRef: { name: 'login' } }],
  })
  const answerWith = (value) => rootsAfter([...DATABASE, secret(value), caller, 50])
  expect(answerWith('shop@db')).toEqual(answerWith('unrelated'))
})

test.each([
  'kubectl exec box -- wget -qO- -T 2 http://$IP:81',
  'kubectl exec deploy/web -- curl -m 2 --resolve shop.example:81:$IP http://shop.example:81/',
])('a variable is read from the terminal in: %s', (line) => {
  const steps = [
    workload(),
    'kubectl expose deploy web --port=80',
    15,
    'IP=$(kubectl get svc web -o jsonpath={.spec.clusterIP})',
  ]
  expect(answerTo(clusterAfter([...steps, line]), 'why')).toMatch(/^Service `web` .*81/)
})

test.each([
  ['sleep 4; exec docker-entrypoint.sh apache2-foreground', true],
  ['sleep 9999', false],
])('the variables of a server count only if the command starts it: %s', (text, isRead) => {
  const web = workload({
    ...script(text),
    ...env({ WORDPRESS_DB_HOST: 'gone' }),
    image: 'wordpress:6.8',
    readinessProbe: { httpGet: { port: 80 } },
  })
  expect(rootsAfter([web, 90]).includes('app-unknown-host')).toBe(isRead)
})
