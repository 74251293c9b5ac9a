import { expect, test } from 'vitest'
import { presetWorld } from '../../engine/cluster/presets/presets.ts'
import { type Cluster, cluster, clusterFrom } from '../../engine/index.ts'
import { noteReader } from '../../lessons/shared/notes/notes.ts'

const LAPTOP = presetWorld('laptop', 1)!

const laptop = (): Cluster => clusterFrom(LAPTOP)

/** Runs a Pod with one container, and returns its line of `kubectl get pods` after a minute. */
function statusOf(target: Cluster, container: object, spec: object = {}): string {
  const containers = [{ name: 'app', image: 'acme/app:1', ...container }]
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'app' }, spec: { containers, ...spec } }
  target.run(`kubectl apply -f - <<'END'\n${JSON.stringify(pod)}\nEND\nsleep 60`)
  return target.run('kubectl get pod app --no-headers').out.split(/\s+/).slice(1, 4).join(' ')
}

const script = (text: string) => ({ command: ['sh', '-c', text] })

const IDENTITY = /^This is a stand-in for \S+ in Pod app\./

test('on any preset, a stand-in that names no port answers on that of a later Service, and on no other', () => {
  const { run } = cluster({ nodes: 1 })
  run('kubectl run web --image=luksa/kubia; kubectl run box --image=busybox -- sleep 1d; sleep 20')
  run('kubectl expose pod web --port=3000; sleep 5')
  expect(run('kubectl exec box -- wget -qO- web:3000').out).toContain('stand-in')
  expect(run('why service/web').out).not.toContain('does not answer')
  const address = run('kubectl get pod web -o jsonpath={.status.podIP}').out
  expect(run(`kubectl exec box -- wget -qO- ${address}:3001`).code).toBe(1)
})

test.each([
  {},
  { args: ['--port=1'] },
  { command: ['python', 'app.py'] },
  { image: 'tomcat:9' },
  { image: 'node:22', ...script('npm install && npm start') },
  { imagePullPolicy: 'Never', image: 'app:dev' },
  { securityContext: { runAsNonRoot: true } },
  { command: ['sh', '/srv/start.sh'] },
  script('cd /usr/src/app && exec ./server'),
  script('./server & sleep 1d'),
  { image: 'busybox', ...script('while true; do echo hello | nc -l -p 5000; done') },
  { image: 'centos:7', ...script('yum install -y httpd && httpd -DFOREGROUND') },
  { image: 'gcr.io/google-samples/hello-app:1.0', env: [{ name: 'PORT', value: '5000' }] },
  { livenessProbe: { exec: { command: ['cat', '/tmp/healthy'] } }, readinessProbe: { grpc: { port: 9 } } },
  { lifecycle: { postStart: { exec: { command: ['sh', '-c', 'echo hello > /srv/www/index.html'] } } } },
])('a stand-in runs and answers on any port: %j', (container) => {
  const target = laptop()
  expect(statusOf(target, container)).toBe('1/1 Running 0')
  target.run('kubectl port-forward app 5000 & sleep 2')
  expect(target.run('curl -s localhost:5000').out).toMatch(IDENTITY)
})

test.each([
  script('echo no; exit 1'),
  script('wget -q -T 1 missing-service'),
  script('echo done'),
  { image: 'busybox', command: ['python'] },
  { image: 'busybox', ...script('cat /etc/missing') },
  { image: 'postgres:17' },
  { ...script('touch /tmp/ok; rm /tmp/ok; ./server'), readinessProbe: { exec: { command: ['cat', '/tmp/ok'] } } },
  { readinessProbe: { exec: { command: ['false'] } } },
])('a container that would really fail is not ready: %j', (container) => {
  expect(statusOf(laptop(), container)).toMatch(/^0\/1/)
})

test('a file that a ConfigMap lacks is missing from the real container too', () => {
  const target = laptop()
  target.run('kubectl create configmap settings')
  const container = { ...script('cat /config/a && ./server'), volumeMounts: [{ name: 'c', mountPath: '/config' }] }
  expect(statusOf(target, container, { volumes: [{ name: 'c', configMap: { name: 'settings' } }] })).toMatch(/^0\/1/)
})

test('a stand-in leaves its port to a modelled server, and an init container completes', () => {
  const target = laptop()
  const containers = [
    { name: 'app', image: 'acme/app' },
    { name: 'web', image: 'nginx' },
  ]
  const initContainers = [{ name: 'copy', image: 'acme/app', ...script('cp -r /srv/static /tmp') }]
  expect(statusOf(target, {}, { containers, initContainers })).toBe('2/2 Running 0')
  expect(target.run('kubectl exec app -c app -- curl -s localhost').out).toContain('Welcome to nginx')
})

test('a download from the internet does not stop an init container, but one from a missing Service does', () => {
  const downloading = (host: string) => ({ initContainers: [{ name: 'get', image: 'busybox', args: ['wget', host] }] })
  expect(statusOf(laptop(), {}, downloading('files.acme.org'))).toBe('1/1 Running 0')
  expect(statusOf(laptop(), {}, downloading('files'))).toMatch(/^0\/1 Init:/)
})

test('an image that is named after curl runs it, and a database client says that it has reached a stand-in', () => {
  const target = laptop()
  statusOf(target, {})
  target.run('kubectl expose pod app --port=5432 --selector=run=app; kubectl label pod app run=app')
  target.run('kubectl run client --restart=Never --image=acme/curl -- -s app:5432')
  target.run('kubectl run psql --image=postgres:17 -- sleep 1d; sleep 15')
  expect(target.run('kubectl logs client').out).toMatch(IDENTITY)
  expect(target.run('kubectl exec psql -- psql -h app -c "select 1" 2>&1').out).toContain('runs as a stand-in')
})

test('the answer doubts a port that the container does not declare, and shows a file of the user', () => {
  const target = laptop()
  statusOf(target, { ports: [{ containerPort: 80 }] })
  const inPod = (line: string) => target.run(`kubectl exec app -- bash -c '${line}'`).out
  expect(inPod('curl -s localhost:81')).toContain('probably listens only on 80')
  inPod('echo mine > /usr/share/nginx/html/index.html')
  expect(inPod('curl -s localhost')).toMatch(/program\.\n.*contains:\nmine\n$/)
})

test('an autoscaler adds stand-ins under load and removes them afterwards, with one note for each image', () => {
  const target = laptop()
  const { run } = target
  const notes = noteReader(target.world())
  run('kubectl create deployment web --image=acme/web; kubectl set resources deployment web --requests=cpu=20m')
  run('kubectl expose deployment web --port=80; kubectl autoscale deployment web --cpu=50% --max=4; sleep 30')
  expect(notes(target.world(), 'main').match(/stand-in for acme\/web/g)).toHaveLength(1)
  run(`kubectl run load --image=acme/tools -- sh -c 'while sleep 0.2; do wget -qO- web; done'; sleep 75`)
  const replicas = () => Number(run('kubectl get deployment web -o jsonpath={.spec.replicas}').out)
  expect(replicas()).toBeGreaterThan(1)
  const later = notes(target.world(), 'main')
  expect(later.match(/stand-in also runs for acme\/tools/g)).toHaveLength(1)
  expect(later).not.toContain('acme/web')
  run('kubectl delete pod load --now; sleep 420')
  expect(replicas()).toBe(1)
})

test.each(['before', 'after'])('a stand-in %s a modelled container does not pass its probe', (place) => {
  const web = { name: 'web', image: 'nginx', readinessProbe: { httpGet: { port: 9999 } } }
  const logger = { name: 'logger', image: 'acme/logger:1' }
  const containers = place === 'before' ? [logger, web] : [web, logger]
  expect(statusOf(laptop(), {}, { containers })).toBe('1/2 Running 0')
})

test('a missing file of a volume is an error, unless a skipped program may have written it', () => {
  const volumeMounts = [{ name: 'data', mountPath: '/data' }]
  const reader = { command: ['cat', '/data/in.txt'], volumeMounts }
  const spec = { restartPolicy: 'Never', volumes: [{ name: 'data', emptyDir: {} }] }
  const after = (image: string, args?: readonly string[]) => ({
    ...spec,
    initContainers: [{ name: 'fill', image, args, volumeMounts }],
  })
  expect(statusOf(laptop(), reader, spec)).toBe('0/1 Error 0')
  expect(statusOf(laptop(), reader, after('busybox', ['true']))).toBe('0/1 Error 0')
  expect(statusOf(laptop(), reader, after('acme/fill:1'))).toBe('0/1 Completed 0')
})

test('a readiness probe follows a file that the user creates and removes, and a note names the file', () => {
  const target = laptop()
  const notes = noteReader(target.world())
  expect(statusOf(target, { readinessProbe: { exec: { command: ['ls', '/var/ready'] } } })).toBe('0/1 Running 0')
  expect(notes(target.world(), 'main')).toContain('touch /var/ready')
  const after = (command: string) =>
    target.run(`kubectl exec app -- ${command} /var/ready; sleep 40; kubectl get pod app`).out
  expect(after('touch')).toContain('1/1')
  expect(after('rm')).toContain('0/1')
})

test('removing the file of a liveness probe restarts a stand-in', () => {
  const target = laptop()
  statusOf(target, { livenessProbe: { exec: { command: ['cat', '/tmp/healthy'] } } })
  expect(target.run('kubectl exec app -- rm /tmp/healthy; sleep 90; kubectl get pod app').out).toMatch(
    /1\/1 +Running +1 /,
  )
})

test('nc -l listens only on its port, and leaves the note about stand-ins to an image without a model', () => {
  const target = laptop()
  const notes = noteReader(target.world())
  statusOf(target, { image: 'busybox', command: ['nc', '-lk', '-p', '8080'] })
  expect(notes(target.world(), 'main')).toContain('a stand-in has taken its place')
  expect(target.run('kubectl exec app -- wget -qO- localhost:8080').out).toMatch(IDENTITY)
  expect(target.run('kubectl exec app -- wget -qO- localhost:80').code).toBe(1)
  target.run('kubectl run web --image=acme/web; sleep 15')
  expect(notes(target.world(), 'main')).toContain('stand-in for acme/web')
})

test('with runAsNonRoot, a stand-in is not root, and does not fail for its made-up user', () => {
  const target = laptop()
  const spec = { securityContext: { runAsNonRoot: true } }
  expect(statusOf(target, script('touch /app/pid && ./server'), spec)).toBe('1/1 Running 0')
  expect(target.run('kubectl exec app -- id -u').out).toBe('1000\n')
})

test('a build hides the other tags of a bare name only, and none that was pulled', () => {
  const target = laptop()
  const notes = noteReader(target.world())
  target.run('kubectl run first --image=shop:v1; sleep 15; printf "FROM nginx\\nENV A=1\\n" > Dockerfile')
  target.run('docker build -t shop:v2 -t acme/shop:v2 .')
  const pulls = (image: string) => {
    const name = image.replace(/\W/g, '-')
    target.run(`kubectl run ${name} --image=${image} --image-pull-policy=Always; sleep 15`)
    return target.run(`kubectl get pod ${name}`).out.includes('Running')
  }
  expect(['acme/shop:v1', 'shop:v1', 'shop:v2', 'shop:v3'].map(pulls)).toEqual([true, true, true, false])
  expect(notes(target.world(), 'main')).toContain('docker build -t shop:v3 .')
})
