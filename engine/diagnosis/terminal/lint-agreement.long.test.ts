/** Where a mistake that a lint finds shows in the simulation, `why` names it too, and says nothing of its corrected twin. */
import { expect, test } from 'vitest'
import { expectEvidenceToShow } from '../../../tests/diagnosis/evidence.ts'
import { answerTo, manifest, script, service, workload } from '../../../tests/diagnosis/reports.ts'
import { terminalOf } from '../../cluster/world.ts'
import { cluster } from '../../index.ts'
import { lazy } from '../../std/cache.ts'
import { diagnoseTerminal } from './last-line.ts'

const laptop = lazy(() => cluster({ preset: 'laptop' }))

function clusterWith(objects) {
  const it = laptop().fork()
  for (const object of objects)
    expect(it.run(`kubectl apply -f - <<'EOF'\n${JSON.stringify(object)}\nEOF`).code).toBe(0)
  it.advance('70s')
  return it
}

function causesAfter(objects, line) {
  const it = clusterWith(objects)
  it.run(line)
  const { chains, observations = [] } = diagnoseTerminal(it.world(), terminalOf(it.world(), 'main'))
  for (const chain of [...chains, ...observations]) expectEvidenceToShow(it.world(), chain)
  return [...chains, ...observations].map((chain) => chain.at(-1).cause).map(({ type, mistake }) => mistake ?? type)
}

const NGINX = 'nginx.ingress.kubernetes.io/'
const backend = { service: { name: 'web', port: { number: 80 } } }
const ingress = (path, annotations = {}, name = 'web') =>
  manifest('networking.k8s.io/v1', 'Ingress', name, {
    metadata: { name, annotations },
    spec: {
      ingressClassName: 'nginx',
      rules: [{ host: 'a.test', http: { paths: [{ path, pathType: 'ImplementationSpecific', backend }] } }],
    },
  })
const rewriting = (key, path = '/app(/|$)(.*)') => [ingress(path, { [key]: '/$2' })]

test.each([
  ['pattern-without-regex', [ingress('/.*')]],
  ['wrong-annotation-prefix', rewriting('ingress.kubernetes.io/rewrite-target')],
  ['ignored-rewrite-to-root', [ingress('/app', { 'ingress.kubernetes.io/rewrite-target': '/' })]],
  ['unknown-annotation', rewriting(`${NGINX}rewrite-taget`)],
  ['rewrite-loses-path', rewriting(`${NGINX}rewrite-target`, '/app')],
  ['invalid-annotation', [ingress('/', { [`${NGINX}proxy-body-size`]: '8MB' })]],
  ['duplicate-route', [ingress('/'), ingress('/', {}, 'other')]],
  [undefined, rewriting(`${NGINX}rewrite-target`)],
])('an Ingress: %s', (mistake, ingresses) => {
  const causes = causesAfter([workload(), service(), ...ingresses], "curl -s -H 'Host: a.test' localhost/app/50x.html")
  expect(causes).toEqual(mistake ? expect.arrayContaining([mistake]) : [])
})

test('an ignored annotation whose correction would change nothing', () => {
  const objects = [workload(), service(), ingress('/', { 'ingress.kubernetes.io/rewrite-target': '/' })]
  expect(causesAfter(objects, 'true')).toEqual([])
})

const running = (...command) => [workload({ image: 'busybox', command, env: [{ name: 'TIME', value: '999' }] })]
const probing = (...command) => [
  workload({ env: [{ name: 'FILE', value: '/etc/hosts' }], readinessProbe: { exec: { command } } }),
]
const mounting = (text, defaultMode = 0o755) => [
  manifest('v1', 'ConfigMap', 'scripts', { data: { 'a.sh': text } }),
  workload(
    { ...script('/s/a.sh'), volumeMounts: [{ name: 's', mountPath: '/s' }] },
    { volumes: [{ name: 's', configMap: { name: 'scripts', defaultMode } }] },
  ),
]
const SLEEP = '#!/bin/sh\nsleep 999\n'
const SERVER = 'server { listen 80; }'
const configured = (text) => [
  manifest('v1', 'ConfigMap', 'site', { data: { 'default.conf': text } }),
  workload(
    { volumeMounts: [{ name: 's', mountPath: '/etc/nginx/conf.d' }] },
    { volumes: [{ name: 's', configMap: { name: 'site' } }] },
  ),
]
const ON_NODE = { volumes: [{ name: 'd', hostPath: { path: '/mnt/d' } }] }
const storing = (pod) => [workload({ volumeMounts: [{ name: 'd', mountPath: '/d' }] }, pod)]
const annotated = (annotations) => [{ ...workload(), metadata: { name: 'web', annotations } }]

test.each([
  ['operator-without-shell', running('echo', '&&', 'sleep', '999'), running('sh', '-c', 'echo && sleep 999')],
  ['words-after-script', running('sh', '-ec', 'echo a', 'sleep 999'), running('sh', '-ec', 'sleep $1', '-', '999')],
  ['observed-undefined-reference', running('sleep', '$(TIMEE)'), running('sleep', '$(TIME)')],
  ['command-line-as-program', probing('cat /etc/hosts'), probing('cat', '/etc/hosts')],
  ['observed-not-expanded', probing('cat', '$FILE'), probing('sh', '-c', 'cat $FILE')],
  ['script-not-executable', mounting(SLEEP, 0o644), mounting(SLEEP)],
  ['crlf-script', mounting(SLEEP.replaceAll('\n', '\r\n')), mounting(SLEEP)],
  ['undecoded-base64', configured(btoa(SERVER)), configured(SERVER)],
  [
    'observed-host-path',
    storing(ON_NODE),
    storing({ ...ON_NODE, nodeSelector: { 'kubernetes.io/hostname': 'node-1' } }),
  ],
  ['gap-in-setting', annotated({ 'reloader.stakater.com/auto': 'true' }), annotated({ team: 'shop' })],
])('a workload: %s', (mistake, broken, corrected) => {
  expect(causesAfter(broken, 'true')).toContain(mistake)
  expect(causesAfter(corrected, 'true')).toEqual([])
})

test.each([
  [9121, true],
  [6379, false],
])('a Service also selects a stand-in that declares port %i', (containerPort, isNamed) => {
  const it = clusterWith([
    workload({ image: 'redis:7', ports: [{ containerPort: 6379 }] }),
    { ...workload({ image: 'oliver006/redis_exporter', ports: [{ containerPort }] }), metadata: { name: 'metrics' } },
    service({ port: 6379 }),
  ])
  for (const question of ['why', 'why service/web', 'why web:6379 --from deploy/web'])
    expect(answerTo(it, question).includes('also selects Deployment `metrics`')).toBe(isNamed)
})

test.each([
  ['web:6379', true],
  ['web-0.web:6379', false],
  ['web:9121', false],
])('a headless Service also selects a stand-in without its port, and a client calls %s', (value, isNamed) => {
  const exporter = workload({ image: 'oliver006/redis_exporter', ports: [{ containerPort: 9121 }] })
  const client = { name: 'client', image: 'acme/client:1', env: [{ name: 'CACHE_ADDRESS', value }] }
  const it = clusterWith([
    workload({ image: 'redis:7', ports: [{ containerPort: 6379 }] }),
    { ...exporter, metadata: { name: 'metrics' } },
    service({ port: 6379 }, { clusterIP: 'None' }),
    manifest('v1', 'Pod', 'client', { spec: { containers: [client] } }),
  ])
  expect(answerTo(it, 'why service/web').includes('also selects Deployment `metrics`')).toBe(isNamed)
})
