/** The rules about installing in the simulated cluster, from manifests to causes. */
import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import {
  argoApplication,
  argoCd,
  chart,
  chartFiles,
  documentsOf,
  fluxCluster,
  fluxKustomization,
  fluxRelease,
  manifests,
  simulating,
  testRule,
  validating,
  withConfig,
  withFiles,
  withFlags,
} from '../../../../tests/helpers/rule-cases.ts'
import { allFindings } from '../../report/results/findings.ts'
import {
  annotated,
  autoscaler,
  configMap,
  deployment,
  inNamespace,
  job,
  mounting,
  named,
  object,
  pod,
  quota,
  secret,
  service,
  statefulSet,
} from '../../rules/fixtures.ts'

const reading = (source, name, key = 'user') => ({ env: [{ name: 'A', valueFrom: { [source]: { name, key } } }] })
const READS_SETTINGS = { envFrom: [{ configMapRef: { name: 'settings' } }] }
const READS_LOGIN = { envFrom: [{ secretRef: { name: 'login' } }] }

const withExisting = (input, ...objects) =>
  withConfig(withFiles(input, { 'existing.yaml': documentsOf(...objects) }), 'cluster: {existing: [existing.yaml]}')

const assuming = (input, entry) => withConfig(input, `cluster: {assume: [${JSON.stringify(entry)}]}`)
const NEEDS_BOTH = manifests(pod({ envFrom: [...READS_SETTINGS.envFrom, ...READS_LOGIN.envFrom] }))
const LARGE_CLAIMS_ONLY = {
  ...object('v1', 'LimitRange', 'claims'),
  spec: { limits: [{ type: 'PersistentVolumeClaim', min: { storage: '5Gi' } }] },
}

/** A HelmRelease with one entry of valuesFrom, beside objects of its namespace. */
const releaseWith = (entry, ...objects) =>
  fluxCluster(
    {
      ...chartFiles(documentsOf(named('web', configMap()))),
      'apps/web/app.yaml': documentsOf(fluxRelease({ valuesFrom: [entry] }), ...objects),
    },
    fluxKustomization('web'),
  )

const inFlux = (one) => inNamespace('flux-system', one)
const VALUES = { 'values.yaml': '' }
const SETTINGS = { kind: 'ConfigMap', name: 'settings' }

testRule('missing-object', [
  ['a ConfigMap of the input', manifests(pod(READS_SETTINGS), configMap())],
  [
    'a ConfigMap that two Pods need',
    manifests(pod(READS_SETTINGS), named('api', pod(READS_SETTINGS))),
    'unconfirmed warning not-in-input at name',
  ],
  [
    'an unused ConfigMap with a prefix',
    manifests(pod(READS_SETTINGS), named('prod-settings', configMap())),
    'error not-in-input at name',
  ],
  [
    'an unused ConfigMap with another word for its kind',
    manifests(pod({ envFrom: [{ configMapRef: { name: 'web-config' } }] }), named('web-configmap', configMap())),
    'error not-in-input at name',
  ],
  [
    'a ConfigMap with a prefix that another Pod uses',
    manifests(
      pod(READS_SETTINGS),
      named('api', pod({ envFrom: [{ configMapRef: { name: 'api-settings' } }] })),
      named('api-settings', configMap()),
    ),
    'unconfirmed warning not-in-input at name',
  ],
  [
    'an unused ConfigMap with the key',
    manifests(pod(reading('configMapKeyRef', 'runtime')), configMap({ user: 'ann' })),
    'error not-in-input at name',
  ],
  [
    'an unused ServiceAccount with a prefix',
    manifests(deployment({ podSpec: { serviceAccountName: 'shop' } }), object('v1', 'ServiceAccount', 'prod-shop')),
    'warning not-in-input at serviceAccountName',
  ],
  [
    'a ConfigMap that a chart names after its release',
    chart(documentsOf(pod({ envFrom: [{ configMapRef: { name: '{{ .Release.Name }}-env' } }] }))),
    'error not-in-input at name',
  ],
  ['a ConfigMap that is assumed, beside a Secret that is not', assuming(NEEDS_BOTH, 'ConfigMap default/settings')],
  ['a ConfigMap that is assumed by a pattern', assuming(NEEDS_BOTH, 'ConfigMap/*/set*')],
  [
    'a ConfigMap that is assumed in another namespace',
    assuming(NEEDS_BOTH, 'ConfigMap shop/settings'),
    'unconfirmed warning not-in-input at name',
  ],
  [
    'a file that is assumed, beside a Secret that is not',
    assuming(withFiles(NEEDS_BOTH, { 'outside.yaml': documentsOf(configMap()) }), { path: 'outside.yaml' }),
  ],
  [
    'a Namespace in which cluster.existing has an object',
    withExisting(manifests(inNamespace('shop', pod(READS_SETTINGS))), inNamespace('shop', configMap())),
  ],
  [
    'a namespace with an invalid name',
    manifests(inNamespace('team a', configMap()), inNamespace('team a', secret())),
    'error invalid-name at namespace',
  ],
  [
    'a volume for a Secret with an invalid name',
    manifests(deployment(mounting({ secret: { secretName: 'TLS_cert' } }))),
    'error invalid-name at secretName',
  ],
  [
    'an invalid name that the API server refuses in the reference',
    manifests(pod({ envFrom: [{ secretRef: { name: 'TLS_cert' } }] })),
    'also invalid-manifest',
  ],
  [
    'an assumed claim under a LimitRange',
    manifests(deployment(mounting({ persistentVolumeClaim: { claimName: 'data' } })), LARGE_CLAIMS_ONLY),
  ],
  ['a Secret, which is often created by hand', manifests(pod(READS_LOGIN))],
  [
    'a Secret with a similar name',
    manifests(pod(READS_LOGIN), named('logins', secret())),
    'error not-in-input at name',
  ],
  [
    'a Secret that cluster.existing lacks',
    withExisting(manifests(pod(READS_LOGIN)), configMap()),
    'error not-in-input at name',
  ],
  [
    'a ConfigMap in another namespace',
    withFlags(manifests(pod(READS_SETTINGS), inNamespace('kube-public', configMap())), '--namespace', 'default'),
    'error not-in-input at name',
  ],
  [
    'a claim that no application of the environment has',
    argoCd(
      { 'web/app.yaml': documentsOf(deployment(mounting({ persistentVolumeClaim: { claimName: 'data' } }))) },
      argoApplication('web'),
    ),
    'unconfirmed warning not-in-input at claimName',
  ],
  [
    'the destination of an Application',
    argoCd(
      { 'web/app.yaml': documentsOf(configMap()) },
      argoApplication('web', {}, { destination: { name: 'in-cluster', namespace: 'shop' } }),
    ),
    'unconfirmed warning not-in-input at metadata',
  ],
  [
    'a misspelt destination of an Application',
    argoCd(
      { 'web/app.yaml': documentsOf(configMap()) },
      argoApplication('web', {}, { destination: { name: 'in-cluster', namespace: 'defualt' } }),
    ),
    'warning not-in-input at metadata',
  ],
  ['a scale target of another kind', manifests(autoscaler(), statefulSet()), 'error missing-scale-target at name'],
  [
    'a scale target that nothing resembles',
    manifests(autoscaler({}, 'billing'), deployment()),
    'unconfirmed warning missing-scale-target at name',
  ],
  [
    'a misspelt scale target that an operator may create',
    manifests(autoscaler({}, 'wbe'), deployment(), object('example.com/v1', 'Broker', 'queue')),
    'error missing-scale-target at name',
  ],
  [
    'values in a misspelt ConfigMap',
    releaseWith(SETTINGS, inFlux(named('setings', configMap(VALUES)))),
    'error not-deployed-by-flux at name',
  ],
  [
    'values in a misspelt Secret',
    releaseWith({ kind: 'Secret', name: 'logins' }, inFlux(secret(VALUES))),
    'warning not-deployed-by-flux at name',
  ],
  [
    'values in another namespace',
    releaseWith(SETTINGS, inNamespace('default', configMap(VALUES))),
    'warning not-deployed-by-flux at name',
  ],
  [
    'values that cluster.existing lacks',
    withExisting(releaseWith(SETTINGS), named('other', configMap()), object('v1', 'Namespace', 'flux-system')),
    'error not-deployed-by-flux at name',
  ],
  ['values that may be created by hand', releaseWith(SETTINGS)],
])

testRule('missing-key', [
  ['a key that exists', manifests(pod(reading('configMapKeyRef', 'settings')), configMap({ user: 'ann' }))],
  [
    'a similar key',
    manifests(pod(reading('configMapKeyRef', 'settings')), configMap({ users: 'ann', port: '80' })),
    'error needed-by-pod at key',
  ],
  [
    'a ConfigMap without keys',
    manifests(pod(reading('configMapKeyRef', 'settings')), configMap()),
    'error needed-by-pod at key',
  ],
  ['a valuesKey that exists', releaseWith(SETTINGS, inFlux(configMap(VALUES)))],
  [
    'a similar valuesKey',
    releaseWith(SETTINGS, inFlux(configMap({ 'values.yml': '' }))),
    'error needed-by-helm-release at kind',
  ],
  ['another valuesKey', releaseWith(SETTINGS, inFlux(configMap({ prod: '' }))), 'error needed-by-helm-release at kind'],
])

const OPERATOR = object('example.com/v1', 'Broker', 'queue')
const selectingApp = (app) => service({}, { selector: { app } })

/** The Pods of an operator in another application of the cluster may have any labels. */
const besideOperator = (...objects) =>
  argoCd(
    { 'web/app.yaml': documentsOf(...objects), 'queue/app.yaml': documentsOf(OPERATOR) },
    argoApplication('web'),
    argoApplication('queue'),
  )

testRule('no-endpoints', [
  [
    'labels that the Pod of that name lacks',
    manifests(pod(), selectingApp('billing')),
    'error selector-matches-no-pod at selector',
  ],
  [
    'labels that nothing resembles',
    manifests(pod(), named('billing', selectingApp('billing'))),
    'unconfirmed warning selector-matches-no-pod at selector',
  ],
  [
    'Pods that cluster.existing lacks',
    withExisting(manifests(selectingApp('billing')), configMap()),
    'error selector-matches-no-pod at selector',
  ],
  [
    'Pods in another namespace',
    withFlags(manifests(inNamespace('kube-public', pod()), service()), '--namespace', 'default'),
    'error selector-matches-no-pod at selector',
  ],
  ['Pods that an operator of the input may create', manifests(OPERATOR, selectingApp('billing'))],
  [
    'a misspelt label beside an operator',
    manifests(OPERATOR, deployment(), selectingApp('wbe')),
    'error selector-matches-no-pod at selector',
  ],
  [
    'Pods that another application may create',
    besideOperator(pod(), selectingApp('billing')),
    'unconfirmed warning selector-matches-no-pod at selector',
  ],
])

const running = (...objects) => withFlags(simulating(manifests(...objects)), '--timeout', '20s')
const shell = (script) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] })
const limited = (memory) => running(pod({ resources: { limits: { memory } } }))
const probedAfter = (initialDelaySeconds) => ({ readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds } })
const redis = (...args) => running(pod({ image: 'redis:7.4', args, readinessProbe: { tcpSocket: { port: 6379 } } }))
const mountedAt = (mountPath) => running(deployment(mounting({ emptyDir: {} }, { mountPath })))

testRule('not-ready', [
  ['a probe that starts in time', running(pod(probedAfter(1)))],
  [
    'a probe that starts after the timeout',
    running(pod(probedAfter(60))),
    'inconclusive error probe-delayed at initialDelaySeconds',
  ],
  [
    'a Job that is still running',
    running(job({ main: shell('sleep 1d') })),
    'inconclusive error may-be-slow at apiVersion',
  ],
  ['a command that fails', running(job({ main: shell('exit 2') })), 'error container-crashes at command'],
  ['a full quota', running(quota({ pods: '0' }), deployment()), 'error quota-exceeded at pods'],
  ['a misspelt official image', running(pod({ image: 'ngnix:1.27' })), 'error unpullable-image at image'],
  ['an image without a registry', running(pod({ image: 'billing-service:1' })), 'error unpullable-image at image'],
  ['a memory limit in millibytes', limited('256m'), 'error container-memory-limit-too-small at memory'],
  ['a memory limit that lacks its unit', limited('65535'), 'error container-memory-limit-too-small at memory'],
  ['a memory limit that may be meant as bytes', limited('65536'), 'error container-memory-limit-too-small at memory'],
  ['a memory limit in Ki', limited('1Ki'), 'error container-memory-limit-too-small at memory'],
  [
    'a server on the loopback address',
    redis('--bind', '127.0.0.1'),
    'error probe-refused-by-bind-address at 127.0.0.1',
  ],
  ['a volume over /dev', mountedAt('/dev'), 'error container-mount-refused at mountPath'],
  ['a volume over /proc', mountedAt('/proc'), 'error container-mount-refused at mountPath'],
])

const BARE_SERVICE = service({}, { selector: null })
const INGRESS = {
  ...object('networking.k8s.io/v1', 'Ingress', 'web'),
  spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
}
const ROUTE = {
  ...object('gateway.networking.k8s.io/v1', 'HTTPRoute', 'web'),
  spec: { rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] },
}
const ENDPOINTS = {
  ...object('v1', 'Endpoints', 'web'),
  subsets: [{ addresses: [{ ip: '192.0.2.1' }], ports: [{ port: 80 }] }],
}
const PROXY = { name: 'proxy', image: 'gcr.io/cloudsql-docker/gce-proxy:1.11' }
const jobBeside = (proxy) => running(job({ podSpec: { containers: [{ name: 'main', ...shell('sleep 3') }, proxy] } }))

testRule('not-working', [
  ['a backend without a selector', running(BARE_SERVICE, INGRESS), 'warning service-without-selector at selector'],
  ['that of an HTTPRoute', running(BARE_SERVICE, ROUTE), 'warning service-without-selector at selector'],
  [
    'such a backend in self-contained files',
    withFlags(running(BARE_SERVICE, INGRESS), '--self-contained'),
    'error service-without-selector at selector',
  ],
  ['a backend with its own Endpoints', running(BARE_SERVICE, INGRESS, ENDPOINTS)],
  ['a backend whose Endpoints are assumed', assuming(running(BARE_SERVICE, INGRESS), 'Endpoints default/web')],
  ['a backend beside an operator', running(BARE_SERVICE, INGRESS, OPERATOR)],
  ['a Service without a selector or a route', running(BARE_SERVICE)],
  ['a proxy in a Job', jobBeside(PROXY), 'warning job-held-by-sidecar at name'],
  ['a proxy that the Job can stop', jobBeside({ ...PROXY, args: ['--quitquitquit'] })],
  ['a proxy in a script', jobBeside({ ...PROXY, command: ['/bin/sh', '/wrapper'] })],
  ['a proxy as a sidecar', running(job({ podSpec: { initContainers: [{ ...PROXY, restartPolicy: 'Always' }] } }))],
])

const helmHook = (event, one, more = {}) => annotated({ 'helm.sh/hook': event, ...more }, one)
const argoHook = (phase, one, more = {}) => annotated({ 'argocd.argoproj.io/hook': phase, ...more }, one)
const inWave = (wave, one) => annotated({ 'argocd.argoproj.io/sync-wave': wave }, one)
const helm = (...objects) => chart(documentsOf(...objects))
const flux = (...objects) => fluxCluster(chartFiles(documentsOf(...objects)), fluxRelease())
const argo = (...objects) => argoCd({ 'web/app.yaml': documentsOf(...objects) }, argoApplication('web'))
const MIGRATION = job({ name: 'migrate', main: READS_SETTINGS })
const WEB = deployment({ main: READS_SETTINGS })
const ACCOUNT = object('v1', 'ServiceAccount', 'migrate')
const HELM_DELETES = { 'helm.sh/hook-delete-policy': 'hook-succeeded' }
const ARGO_DELETES = { 'argocd.argoproj.io/hook-delete-policy': 'HookSucceeded' }
const hookThatRuns = (main) => simulating(helm(helmHook('pre-install', job({ main })), configMap()))
const WAITING = deployment({
  podSpec: { initContainers: [{ name: 'wait', image: 'groundnuty/k8s-wait-for:v2.0', args: ['job', 'migrate'] }] },
})

const POSTGRES = {
  image: 'postgres:16',
  env: ['POSTGRES_PASSWORD', 'PGPASSWORD'].map((name) => ({ name, value: 'pw' })),
}
const querying = (sql) => ({
  ...POSTGRES,
  command: ['sh', '-c', `until psql -h db -U postgres -c '${sql}'; do sleep 3; done`],
})
const migratedAfter = (query) => [
  deployment({ name: 'db', main: POSTGRES }),
  named('db', service({}, { selector: { app: 'db' }, ports: [{ port: 5432 }] })),
  deployment({ podSpec: { initContainers: [{ name: 'wait', ...querying(query) }] } }),
  helmHook('post-install', job({ name: 'migrate', main: querying('create table versions (id int)') })),
]

testRule('hook-failed', [
  [
    'a Pod that waits for the table of a hook',
    simulating(helm(...migratedAfter('select * from versions'))),
    'warning needs-later-hook at name',
  ],
  [
    'the same under Flux',
    simulating(flux(...migratedAfter('select * from versions'))),
    'warning needs-later-hook at name',
  ],
  ['a Pod that waits only for the database', simulating(helm(...migratedAfter('select 1')))],
  [
    'a Pod that reads a post-install hook',
    simulating(helm(WEB, helmHook('post-install', configMap()))),
    'warning needs-later-hook at name',
  ],
  ['a hook after the object that it needs', simulating(helm(helmHook('post-install', MIGRATION), configMap()))],
  [
    'a hook before its ServiceAccount',
    simulating(helm(helmHook('pre-install', job({ podSpec: { serviceAccountName: 'migrate' } })), ACCOUNT)),
    'error needs-later-object at serviceAccountName',
  ],
  [
    'a hook before its ConfigMap under Flux',
    simulating(flux(helmHook('pre-install', MIGRATION), configMap())),
    'warning needs-later-object at name',
  ],
  [
    'a PreSync hook before its ConfigMap',
    simulating(argo(argoHook('PreSync', MIGRATION), configMap())),
    'error needs-later-object at name',
  ],
  [
    'a Sync hook in an earlier wave',
    simulating(argo(argoHook('Sync', MIGRATION), inWave('1', configMap()))),
    'error needs-later-object at name',
  ],
  [
    'a Deployment in an earlier wave',
    simulating(argo(WEB, inWave('1', configMap()))),
    'error needs-later-object at name',
  ],
  ['a hook that Helm keeps', helm(WEB, helmHook('pre-install', configMap()))],
  [
    'a hook that Helm deletes first',
    simulating(helm(WEB, helmHook('pre-install', configMap(), HELM_DELETES))),
    'error needs-deleted-hook at name',
  ],
  [
    'a hook that Argo CD deletes after the sync',
    simulating(argo(WEB, argoHook('PreSync', configMap(), ARGO_DELETES))),
    'warning needs-deleted-hook at name',
  ],
  ['a hook whose command fails, which is not a matter of order', hookThatRuns(shell('exit 2')), 'also not-ready'],
  [
    'a hook that outlasts the timeout of Helm',
    hookThatRuns(shell('sleep 330')),
    'warning unfinished-step at apiVersion',
  ],
  [
    'an init container that waits for a hook of Helm',
    simulating(helm(WAITING, helmHook('post-install', job({ name: 'migrate' })))),
    'warning waits-for-later-hook at args',
  ],
  [
    'an init container that waits for a hook of Argo CD',
    simulating(argo(WAITING, argoHook('PostSync', job({ name: 'migrate' })))),
    'warning waits-for-later-hook at args',
  ],
])

testRule('too-large', [
  [
    'more Pods than can be simulated',
    simulating(manifests(deployment({ replicas: 100_000 }))),
    'inconclusive warning too-many-pods at replicas',
  ],
  ['as many Pods with --static', manifests(deployment({ replicas: 100_000 }))],
  [
    'a file that is nested too deeply',
    validating({ 'app.yaml': documentsOf(configMap({ 'a.toml': `a = ${'['.repeat(1001)}${']'.repeat(1001)}` })) }),
    'gap note parser-limit at a.toml',
  ],
])

test('the placeholder of a Secret does not hide that its manifest has a wrong apiVersion', async () => {
  const { files, args } = manifests(pod(READS_LOGIN), {
    ...inNamespace('default', named('login', secret())),
    apiVersion: 'apps/v1',
  })
  const errors = allFindings(await checkFiles(files, ...args)).filter(({ severity }) => severity === 'error')
  expect(errors).toMatchObject([{ rule: 'unknown-kind', object: 'Secret default/login' }])
})
