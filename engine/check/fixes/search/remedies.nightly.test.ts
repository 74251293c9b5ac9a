import { describe, expect, test } from 'vitest'
import { deployment, OWN_IMAGE, service } from '../../../../tests/helpers/check-fixtures.ts'
import { inScenarios, search } from '../../../../tests/helpers/fix-search.ts'

const PORT = 'ports: [{containerPort: 80}],'
const PROBED = `${PORT} readinessProbe: {tcpSocket: {port: 80}},`
const GRACEFUL = `${PROBED} lifecycle: {preStop: {sleep: {seconds: 5}}},`
const NEEDS_1_30 = 'The sleep action needs Kubernetes 1.30 or later.'
const SLOW_START = { 'kubefold.yaml': `images: [{match: "${OWN_IMAGE}", startup: 20s}]` }

const documents = (...texts) => texts.join('---\n')
const web = (shape = {}, spec = '') =>
  documents(
    deployment({ container: GRACEFUL, ...shape }).replace('\nspec:\n', `\nspec:\n${spec && `  ${spec}\n`}`),
    service(),
  )
const served = (shape = {}) => {
  const { name = 'web' } = shape
  return documents(
    deployment({ replicas: 1, container: GRACEFUL, ...shape }),
    service(name).replace('name: web', `name: ${name}`),
  )
}
const budget = (limit) =>
  `apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {${limit}, selector: {matchLabels: {app: web}}}\n`
const autoscaler = (minimum) => `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: ${minimum}, maxReplicas: 5}
`
const checkOf = (spec) => `apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: up}\nspec: {${spec}}\n`

describe('scenarios', () => {
  test('a single replica without a hook gets both remedies, and each scenario has an effect', async () => {
    const { fix, names, outcome } = await inScenarios('drain,rollout', web({ replicas: 1, container: PROBED }))
    expect(names).toEqual(['replicas', 'pre-stop-sleep'])
    expect(fix).toMatchObject({ isMinimal: true, seeds: [1, 2], unfixed: [] })
    expect(fix.effects).toMatchObject([
      { scenario: 'drain', before: { staysAvailable: false }, after: { staysAvailable: true, outage: 0 } },
      { scenario: 'rollout', before: { staysAvailable: false }, after: { staysAvailable: true, outage: 0 } },
    ])
    expect(outcome()).toBe('passed')
  })

  test('a rollout alone needs no second replica, also on the oldest version', async () => {
    const app = web({ replicas: 1, container: PROBED })
    expect((await inScenarios('rollout', app, {}, '--kubernetes-version=1.30')).names).toEqual(['pre-stop-sleep'])
  })

  test('what passes gets no fix', async () => {
    expect((await inScenarios('drain,rollout', web())).fixes).toEqual([])
  })

  test.each([
    [5, 10],
    [0, 10],
    [20, 20],
  ])('the sleep leaves the program time to stop, with a grace period of %d s', async (grace, expected) => {
    const { text } = await inScenarios(
      'rollout',
      web({ container: PROBED, pod: `terminationGracePeriodSeconds: ${grace}` }),
    )
    expect(text).toContain(`terminationGracePeriodSeconds: ${expected}`)
  })

  test('a hook that runs a command is not replaced', async () => {
    const { fix } = await inScenarios(
      'rollout',
      web({ container: `${PROBED} lifecycle: {preStop: {exec: {command: ["true"]}}}` }),
    )
    expect(fix).toMatchObject({ remedies: [], patches: [], unfixed: [{ failing: ['rollout'] }] })
  })

  const HOOK = 'lifecycle: {preStop: {sleep: {seconds: 5}}},'

  test('a readiness probe reuses the handler of the liveness probe, without its delay', async () => {
    const container = `${PORT} ${HOOK} livenessProbe: {httpGet: {path: /healthz, port: 80}, initialDelaySeconds: 60}`
    const { names, text } = await inScenarios('rollout', web({ container }), SLOW_START)
    expect(names).toEqual(['readiness-probe'])
    expect(text.match(/\/healthz/g)).toHaveLength(2)
    expect(text.match(/initialDelaySeconds/g)).toHaveLength(1)
  })

  test('a server without a probe gets one, unless it is known to start at once', async () => {
    const app = web({ replicas: 1, container: PORT })
    const { names, fix, outcome } = await inScenarios('drain,rollout', app)
    expect(names).toEqual(['replicas', 'readiness-probe', 'pre-stop-sleep'])
    expect(fix.assumptions).toContainEqual(
      expect.objectContaining({ message: expect.stringContaining('start-up time of 5s') }),
    )
    expect(outcome()).toBe('passed')
    const instant = { 'kubefold.yaml': `images: [{match: "${OWN_IMAGE}", startup: 0s}]` }
    expect((await inScenarios('rollout', app, instant)).names).toEqual(['pre-stop-sleep'])
  })

  test('a container without a port gets no probe if its Pod has another container', async () => {
    expect((await inScenarios('rollout', web({ container: PORT + HOOK }), SLOW_START)).text).toContain('tcpSocket')
    const container = `${HOOK} }, {name: side, image: "${OWN_IMAGE}", ${HOOK}`
    const { names, fix } = await inScenarios('rollout', web({ container }), SLOW_START)
    expect(names).toEqual([])
    expect(fix.unfixed[0].reason).toContain('no readinessProbe')
  })

  test('a budget that blocks the drain is relaxed', async () => {
    const { names, text, outcome } = await inScenarios('drain', documents(web(), budget('minAvailable: 2')))
    expect(names).toEqual(['budget'])
    expect(text).not.toContain('minAvailable')
    expect(outcome()).toBe('passed')
  })

  test('the budget of a store is relaxed only if a majority remains, and with a caveat', async () => {
    const store = (replicas) =>
      documents(
        web({ replicas, container: GRACEFUL.replace('80}]', '80}, {containerPort: 2379}]') }),
        budget(`minAvailable: ${replicas}`),
      )
    expect((await inScenarios('drain', store(2))).names).toEqual([])
    const { names, fix } = await inScenarios('drain', store(3))
    expect(names).toEqual(['budget'])
    expect(fix.caveats).toEqual([expect.stringContaining('quorum')])
  })

  test('a single instance whose rollout has no surge does not get one', async () => {
    const app = (name) =>
      served({ name }).replace('\nspec:\n', '\nspec:\n  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}\n')
    expect((await inScenarios('rollout', app('backup-operator'))).names).toEqual([])
    expect((await inScenarios('rollout', app('web'))).fix.caveats).toEqual([expect.stringContaining('side by side')])
  })

  test('a budget that protects the only replica stays, and a replica is added', async () => {
    expect((await inScenarios('drain', documents(web({ replicas: 1 }), budget('minAvailable: 1')))).names).toEqual([
      'replicas',
    ])
  })

  test('a lint that the remedies would bring about gets its remedy too', async () => {
    const { names, text } = await inScenarios('drain', web({ replicas: 1 }), {}, '--lint=no-budget,no-spreading')
    expect(names).toEqual(['replicas', 'budget', 'spreading'])
    expect(text).toMatch(/kind: PodDisruptionBudget[\s\S]*name: web[\s\S]*maxUnavailable: 1/)
    expect(text).toContain('ScheduleAnyway')
  })

  test('an autoscaler gets the replicas, and an apply does not reset them', async () => {
    const app = documents(
      web({ replicas: 1, container: `${GRACEFUL} resources: {requests: {cpu: 100m}}` }),
      autoscaler(1),
    )
    const { names, text } = await inScenarios('drain,re-apply', app)
    expect(names).toEqual(['replicas', 'autoscaled-replicas'])
    expect(text).toContain('minReplicas: 2')
    expect(text).not.toContain(' replicas:')
  })

  test('the removal of several replicas is shown, but not written', async () => {
    const app = documents(web({ container: `${GRACEFUL} resources: {requests: {cpu: 100m}}` }), autoscaler(2))
    const { names, fix, paths } = await inScenarios('re-apply', app)
    expect(names).toEqual(['autoscaled-replicas'])
    expect(fix.notWritable).toContain('from 2 replicas to 1')
    expect(paths).toEqual([])
  })

  test('an autoscaler keeps room to scale', async () => {
    const app = web({ container: `${GRACEFUL} resources: {requests: {cpu: 100m}}` }).replace('  replicas: 2\n', '')
    const { text } = await inScenarios(
      'drain',
      documents(app, autoscaler(1).replace('maxReplicas: 5', 'maxReplicas: 2')),
    )
    expect(text).toContain('minReplicas: 2, maxReplicas: 3')
  })

  test.each(['strategy: {type: Recreate}', 'strategy: {rollingUpdate: {maxUnavailable: 100%}}'])(
    '%s is replaced',
    async (spec) => {
      expect((await inScenarios('rollout', web({}, spec))).names).toEqual(['strategy'])
    },
  )

  test('a replica that the quota has no room for is not offered', async () => {
    const quota = 'apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: pods}\nspec: {hard: {pods: "1"}}\n'
    const { fix } = await inScenarios('node-loss', documents(quota, web({ replicas: 1 })))
    expect(fix).toMatchObject({ remedies: [], unfixed: [{ tried: ['run 2 replicas'] }] })
    expect(fix.unfixed[0].reason).toContain('new problem')
  })

  test('an accepted failure gets no remedy', async () => {
    const app = web({ replicas: 1, container: PROBED })
    expect((await inScenarios('drain,rollout', app, {}, '--lint=single-replica=off')).names).toEqual(['pre-stop-sleep'])
  })

  test('the other workloads are fixed beside one that cannot be, in shared trials', async () => {
    const names = ['a', 'b', 'c', 'd']
    const apps = [
      ...names.map((name) => served({ name })),
      deployment({ name: 'cache', replicas: 1, image: 'redis:7' }),
    ]
    const { fix } = await inScenarios('drain', documents(...apps))
    expect(fix.remedies.map(({ workload }) => workload)).toEqual(names.map((name) => `Deployment default/${name}`))
    expect(fix.unfixed).toMatchObject([{ object: 'Deployment default/cache', failing: ['drain'], tried: [] }])
    expect(fix.trials).toBeLessThanOrEqual(5)
  })

  const CLAIM = (mode) =>
    `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}}\n`
  const HOST_VOLUME =
    'apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: disk}\nspec: {storageClassName: manual, accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, hostPath: {path: /srv}}\n'
  const ISCSI_DISK = '{targetPortal: "192.0.2.1:3260", iqn: "iqn.2001-04.com.example:data", lun: 0}'
  const MOUNTS = {
    replicas: 1,
    pod: 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
    container: 'volumeMounts: [{name: data, mountPath: /data}]',
  }

  test.each([
    ['ReadWriteOnce', documents(CLAIM('ReadWriteOnce'), deployment(MOUNTS))],
    ['two writers', documents(CLAIM('ReadWriteMany'), served(MOUNTS))],
    [
      'PersistentVolume "disk"',
      documents(
        HOST_VOLUME,
        CLAIM('ReadWriteMany').replace('spec: {', 'spec: {storageClassName: manual, '),
        served(MOUNTS),
      ),
    ],
    ['worker', deployment({ replicas: 1 })],
    ['exporter', served().replace('[{port: 80}]', '[{name: metrics, port: 80}]')],
    [
      'embedded database',
      documents(
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {STORE: /data/shop.db}\n',
        served({ container: 'envFrom: [{configMapRef: {name: settings}}]' }),
      ),
    ],
    ['hostPath', deployment({ replicas: 1, pod: 'volumes: [{name: data, hostPath: {path: /srv}}]' })],
    ['iscsi', deployment({ replicas: 1, pod: `volumes: [{name: data, iscsi: ${ISCSI_DISK}}]` })],
    [
      'Redis',
      deployment({ replicas: 1, pod: 'initContainers: [{name: store, image: "redis:7", restartPolicy: Always}]' }),
    ],
    ['Recreate', web({ replicas: 1 }, 'strategy: {type: Recreate}')],
    ['MongoDB', deployment({ replicas: 1, container: 'ports: [{containerPort: 27017}]' })],
    ['embedded database', deployment({ replicas: 1, container: 'env: [{name: DB, value: "sqlite:///data/app.db"}]' })],
    ['StatefulSet', web({ replicas: 1 }, 'serviceName: web').replace('Deployment', 'StatefulSet')],
    ['leader election', deployment({ replicas: 1, name: 'backup-operator' })],
    ['load generator', deployment({ replicas: 1, name: 'loadgenerator' })],
  ])('a single instance stays one: %s', async (reason, app) => {
    const { fix } = await inScenarios('drain', app)
    expect(fix.remedies).toEqual([])
    expect(fix.unfixed[0].reason).toContain(reason)
  })

  test.each([
    ['a client of a database', served({ image: 'registry.example.com/redis-api:1' })],
    [
      'a server with a database host',
      served({ container: `${GRACEFUL} env: [{name: DB, value: 'postgres://main.db/shop'}]` }),
    ],
    [
      'an operator that elects a leader',
      served({ name: 'backup-operator', container: `${GRACEFUL} args: [--leader-elect]` }),
    ],
  ])('%s gets a second replica', async (_name, app) => {
    expect((await inScenarios('drain', app)).names).toEqual(['replicas'])
  })

  test('spreading is required only after the preference has failed', async () => {
    // While the shared volume is provisioned, the scheduler keeps both Pods on its node.
    const { names, text, outcome } = await inScenarios(
      'drain,rollout',
      documents(
        CLAIM('ReadWriteMany'),
        served({ ...MOUNTS, container: `${GRACEFUL} volumeMounts: [{name: data, mountPath: /data, readOnly: true}]` }),
      ),
    )
    expect(names).toEqual(['replicas', 'spreading'])
    expect(text).toMatch(/DoNotSchedule[\s\S]*pod-template-hash[\s\S]*nodeTaintsPolicy: Honor/)
    expect(outcome()).toBe('passed')
  })
})

describe('sources', () => {
  const overlays = (production) => ({
    'base/kustomization.yaml': 'resources: [app.yaml]\n',
    'base/app.yaml': served(),
    'one/kustomization.yaml': 'resources: [../base]\n',
    'two/kustomization.yaml': 'resources: [../base, more.yaml]\n',
    'two/more.yaml': production,
  })

  test('two overlays of one base both pass afterwards', async () => {
    const { outcome } = await search(overlays(budget('maxUnavailable: 1')), '--scenarios=node-loss')
    expect(outcome()).toBe('passed')
  })

  test('no fix gives an overlay of the same base a new finding', async () => {
    const quota = 'apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: pods}\nspec: {hard: {pods: "1"}}\n'
    const files = overlays(quota)
    const { fixes } = await search(files, '--scenarios=node-loss')
    const patched = fixes.flatMap(({ patches }) => patches.flatMap(({ lines }) => lines))
    expect(fixes.map(({ name }) => name)).toEqual(['one', 'two'])
    expect(patched).not.toContain('+++ base/app.yaml')
  })

  test('a chart gets the values that it has, and a rendered diff for the rest', async () => {
    const chart = {
      'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'values.yaml': 'replicaCount: 1\n',
      'templates/app.yaml': web({ replicas: '{{ .Values.replicaCount }}', container: PROBED }),
    }
    const { fix, text } = await search(chart, '--scenarios=drain')
    expect(fix.patches).toMatchObject([{ type: 'values', lines: ['replicaCount: 2'] }, { type: 'rendered' }])
    expect(fix.patches[1].lines).toEqual([
      expect.stringMatching(/^@@ templates\/app\.yaml:\d+: in spec\.template\.spec\.containers\[0\] of Deployment/),
      '+ lifecycle:',
      '+   preStop:',
      '+     sleep:',
      '+       seconds: 5',
    ])
    expect(fix.notWritable).toContain('chart')
    expect(text).toBe('')
  })

  test('values show no credential that a probe copies from the template', async () => {
    const liveness = "livenessProbe: {httpGet: {port: 80, path: '/up?token=tr0ub4dor'}, initialDelaySeconds: 30},"
    const container = `${PORT} ${liveness} readinessProbe: {{ toJson .Values.readinessProbe }}, lifecycle: {preStop: {sleep: {seconds: 5}}},`
    const chart = {
      'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'values.yaml': 'readinessProbe: null\n',
      'templates/app.yaml': web({ replicas: 2, container }),
    }
    const { fix } = await search({ ...chart, ...SLOW_START }, '--scenarios=rollout')
    expect(fix.patches).toMatchObject([{ type: 'values', lines: expect.arrayContaining(['    path: /up?token=***']) }])
  })

  test('the change of a template shows the name of a port, and no credential', async () => {
    const liveness = "livenessProbe: {httpGet: {port: http, path: '/up?token=tr0ub4dor'}, initialDelaySeconds: 30},"
    const container = `ports: [{name: http, containerPort: 80}], ${liveness}`
    const chart = {
      'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'templates/app.yaml': web({ container }),
    }
    const { fix } = await search(chart, '--scenarios=rollout')
    expect(fix.patches[0].lines).toEqual(expect.arrayContaining(['+     port: http', '+     path: /up?token=***']))
  })

  test('a budget that the chart adds by itself is a caveat', async () => {
    const chart = {
      'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'values.yaml': 'replicaCount: 1\n',
      'templates/app.yaml': web({ replicas: '{{ .Values.replicaCount }}' }),
      'templates/pdb.yaml': `{{ if gt (int .Values.replicaCount) 1 }}\n${budget('minAvailable: 1')}{{ end }}\n`,
    }
    const { fix } = await search(chart, '--scenarios=node-loss')
    expect(fix.patches[0]).toMatchObject({ type: 'values', lines: ['replicaCount: 2'] })
    expect(fix.caveats).toContainEqual(expect.stringContaining('PodDisruptionBudget web, which was not tested'))
  })

  test('a chart that fails only with its values for CI is named, with the reason', async () => {
    const chart = {
      'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'values.yaml': 'replicaCount: 2\n',
      'ci/small-values.yaml': 'replicaCount: 1\n',
      'templates/app.yaml': web({ replicas: '{{ .Values.replicaCount }}' }),
    }
    const { fixes } = await search(chart, '--scenarios=drain')
    expect(fixes).toMatchObject([
      { remedies: [], unfixed: [{ failing: ['drain'], reason: expect.stringContaining('ci folder') }] },
    ])
  })

  test('a diff shows no secret', async () => {
    const secret = 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: tr0ub4dor-and-3}\n'
    const app = documents(served().replace('{name: web}', '{name: web, annotations: {old: tr0ub4dor-and-3}}'), secret)
    const { fix } = await inScenarios('drain', app)
    expect(fix.patches[0].lines.join('\n')).toContain('annotations')
    expect(JSON.stringify(fix)).not.toContain('tr0ub4dor')
  })
})

describe('Checks', () => {
  const ANSWERS = `expect: [{always: "answers('web:80')"}]`
  const RESTART = '{run: kubectl rollout restart deployment/web}'

  test('a rollout needs only the sleep', async () => {
    const { fix, names, outcome } = await search({
      'check.yaml': documents(checkOf(`steps: [${RESTART}], ${ANSWERS}`), web({ container: PROBED })),
    })
    expect(names).toEqual(['pre-stop-sleep'])
    expect(fix).toMatchObject({ type: 'check', isMinimal: true, effects: [{ before: 'broken', after: 'held' }] })
    expect(outcome()).toBe('passed')
  })

  const inCheck = (spec, app, ...args) => search({ 'check.yaml': documents(checkOf(spec), app) }, ...args)
  const STAYS_UP = `runs: 6, duration: 1s, faults: {kinds: [PodDeletion]}, expect: [{always: "pods.ready().exists(p, !has(p.metadata.deletionTimestamp))"}]`

  test('a worker gets a second replica if the Check is broken while it is down', async () => {
    expect((await inCheck(STAYS_UP, deployment({ replicas: 1 }))).names).toEqual(['replicas'])
  })

  test.each([
    ['stays a single instance, because container "main" looks like Redis', STAYS_UP, { image: 'redis:7' }],
    ['because container "main" keeps data', `${STAYS_UP}, images: [{match: '*', keepsData: true}]`, {}],
    ['gets no more replicas, because its name or image says "operator"', STAYS_UP, { name: 'backup-operator' }],
    ['gets no more replicas, because no Service', 'runs: 1, duration: 1s, expect: [{always: "pods.size() > 1"}]', {}],
  ])('a declined remedy has its reason: %s', async (reason, spec, shape) => {
    const { fix } = await inCheck(spec, deployment({ replicas: 1, ...shape }))
    expect(fix).toMatchObject({ remedies: [], unfixed: [{ reason: expect.stringContaining(reason) }] })
  })

  test('a hook that is kept is named', async () => {
    const app = web({ container: `${PROBED} lifecycle: {preStop: {exec: {command: ["true"]}}}` })
    const { fix } = await inCheck(`runs: 1, steps: [${RESTART}], ${ANSWERS}`, app)
    expect(fix.unfixed[0].reason).toContain('gets no preStop sleep, because container "main" has a hook')
  })

  test.each([
    ['that the cause points to', "failedRequests('users') == 0 || pods.size() > 3"],
    ['that needs no resources', 'pods.size() > 2 || pods.all(p, has(p.spec.containers[0].lifecycle))'],
  ])('of two remedies that pass, the one %s is offered', async (_name, condition) => {
    const traffic = `traffic: [{name: users, url: "http://web/", rate: 10/s}]`
    const steps = 'steps: [{after: 5s, run: kubectl rollout restart deployment/web}]'
    const holdsWithThree = `(${condition}) || deployments.all(d, d.spec.replicas > 2)`
    const spec = `runs: 1, duration: 30s, ${traffic}, ${steps}, expect: [{always: "${holdsWithThree}"}]`
    expect((await inCheck(spec, web({ container: PROBED }))).names).toEqual(['pre-stop-sleep'])
  })

  test.each([
    ['a restart', RESTART],
    ['another tag', `{run: kubectl set image deployment/web main=${OWN_IMAGE}-next}`],
  ])('a server without a probe gets one for %s', async (_name, step) => {
    const { names, fix } = await inCheck(`runs: 1, steps: [${step}], ${ANSWERS}`, web({ replicas: 1, container: PORT }))
    expect(names).toEqual(['readiness-probe', 'pre-stop-sleep'])
    expect(fix.caveats).toEqual([NEEDS_1_30])
  })

  test.each([
    ['startup: 0s', ['pre-stop-sleep']],
    ['listens: [80]', ['readiness-probe', 'pre-stop-sleep']],
  ])('only a start-up time in the Check replaces the assumed one: %s', async (setting, expected) => {
    const spec = `runs: 1, images: [{match: "*", ${setting}}], steps: [${RESTART}], ${ANSWERS}`
    expect((await inCheck(spec, web({ replicas: 1, container: PORT }))).names).toEqual(expected)
  })

  test('a server that declares no port gets a probe on the port that its Service targets', async () => {
    const app = web({ replicas: 1, container: '' })
    const ofCheck = await inCheck(`runs: 1, steps: [${RESTART}], ${ANSWERS}`, app)
    for (const { names, text } of [ofCheck, await inScenarios('rollout', app)]) {
      expect(names).toEqual(['readiness-probe', 'pre-stop-sleep'])
      expect(text).toMatch(/tcpSocket: \{ ?port: 80/)
    }
  })

  test('the assumed start-up time never withholds a fix', async () => {
    const noProbe = '{always: "pods.all(p, !has(p.spec.containers[0].readinessProbe))"}'
    const spec = `runs: 1, steps: [${RESTART}], expect: [{always: "answers('web:80')"}, ${noProbe}]`
    const { names, fix } = await inCheck(spec, web({ replicas: 1, container: PORT }))
    expect(names).toEqual(['pre-stop-sleep'])
    expect(fix.caveats).toEqual([NEEDS_1_30, 'With this fix, the Check holds only if web starts at once.'])
  })

  test('a fix of a file and a chart is not written, and says why', async () => {
    const { fix, text } = await search({
      'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'chart/values.yaml': 'replicaCount: 1\n',
      'chart/templates/app.yaml': served({ replicas: '{{ .Values.replicaCount }}' }),
      'api.yaml': served({ name: 'api' }),
      'check.yaml': checkOf(
        `manifests: [chart, api.yaml], runs: 1, duration: 1s, expect: [{always: "deployments.all(d, d.spec.replicas > 1)"}]`,
      ),
    })
    expect(fix.patches.map(({ type }) => type).toSorted()).toEqual(['files', 'values'])
    expect(fix.notWritable).toBe(
      'it also needs changes that you must make yourself, and the edits of files alone were not verified',
    )
    expect(text).toBe('')
  })

  test('a remedy survives a step that applies the files again', async () => {
    const steps = `steps: [{run: kubectl apply -f app.yaml}, {after: 30s, run: kubectl drain node-1 --ignore-daemonsets}, {run: kubectl uncordon node-1}, {run: kubectl drain node-2 --ignore-daemonsets}]`
    const { names, outcome } = await search({
      'app.yaml': web({
        replicas: 1,
        container: GRACEFUL.replace('{tcpSocket', '{initialDelaySeconds: 15, tcpSocket'),
      }),
      'check.yaml': checkOf(`manifests: [app.yaml], ${steps}, ${ANSWERS}`),
    })
    expect(names).toContain('replicas')
    expect(outcome()).toBe('passed')
  })

  test.each(['--runs=6', '--exhaustive'])('a generated fault is survived in the whole Check, with %s', async (flag) => {
    const faults = `faults: {kinds: [PodDeletion], max: 1}, expect: [{always: "pods.ready().filter(p, !has(p.metadata.deletionTimestamp)).size() >= 1"}]`
    const { fix, outcome } = await search({ 'check.yaml': documents(checkOf(faults), web({ replicas: 1 })) }, flag)
    expect(fix.remedies).toMatchObject([{ summary: 'run 2 replicas' }])
    expect(outcome()).toBe('passed')
  })

  test('a hook that the grace period cuts short gets the time to run', async () => {
    const container = `${PROBED} lifecycle: {preStop: {exec: {command: [sleep, "20"]}}}`
    const steps = 'runs: 1, duration: 15s, steps: [{name: stop, run: kubectl delete pod -l app=web --wait=false}]'
    const keepsRunning =
      'expect: [{eventually: "pods.exists(p, has(p.metadata.deletionTimestamp))", after: stop, within: 1s, for: 14s}]'
    const app = web({ container, pod: 'terminationGracePeriodSeconds: 3' })
    const { fix } = await search({ 'check.yaml': documents(checkOf(`${steps}, ${keepsRunning}`), app) })
    expect(fix.remedies).toMatchObject([{ summary: 'set terminationGracePeriodSeconds: 30' }])
  })

  test('if no remedy passes, the result says what was tried', async () => {
    const never = `duration: 1s, expect: [{always: "pods.size() == 0"}]`
    const { fix, text } = await search({ 'check.yaml': documents(checkOf(never), web()) })
    expect(text).toBe('')
    expect(fix.unfixed).toMatchObject([{ object: 'Check up', reason: 'no remedy passes' }])
    expect(fix.unfixed[0].tried).toContain('run 5 replicas')
  })

  test('a remedy that keeps an expectation from being tested does not pass', async () => {
    const expectation = `expect: [{when: "!answers('web:80')", then: "pods.size() == 0", within: 1s}]`
    const { fix } = await search({
      'check.yaml': documents(checkOf(`runs: 1, steps: [${RESTART}], ${expectation}`), web({ container: PROBED })),
    })
    expect(fix.remedies).toEqual([])
  })
})
