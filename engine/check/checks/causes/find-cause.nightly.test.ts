import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { deploySource } from '../playback/deployed-source.ts'
import { playPlan } from '../playback/play.ts'
import { recordPlan } from '../playback/record/record-plan.ts'
import { fault, ONE_READY, PLAN, PROBED, SLOW, sourceOf, web } from '../playback/story/fixtures.ts'

const recordingOf = (spec, objects) => recordPlan(deploySource(sourceOf(spec, objects), PLAN, {}), PLAN)

function causeOf(spec, objects) {
  const { type, object, field = [] } = recordingOf(spec, objects).cause
  return [type, object?.kind, object?.name, field.join('.').replace('spec.template.spec.', '')].join(' ').trim()
}

const always = (condition, ...steps) => ({ steps, expect: [{ always: condition }] })
const never = (condition, ...steps) => ({ steps, expect: [{ never: condition }] })
const app = (name, options) => JSON.parse(JSON.stringify(web(options)).replaceAll('web', name))
const object = (apiVersion, kind, name, fields, labels) => ({ apiVersion, kind, metadata: { name, labels }, ...fields })
const RBAC = 'rbac.authorization.k8s.io'
const role = (name, fields, labels) => object(`${RBAC}/v1`, 'ClusterRole', name, fields, labels)
const ACCOUNT = object('v1', 'ServiceAccount', 'ci')
const binding = (name, subject = { kind: 'ServiceAccount', name: 'ci' }) =>
  object(`${RBAC}/v1`, 'RoleBinding', 'grant', {
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name },
    subjects: [subject],
  })
const READS = { rules: [{ apiGroups: [''], resources: ['pods', 'secrets'], verbs: ['get', 'list'] }] }
const NO_SECRETS = never("can('serviceaccount:default/ci', 'get', 'secrets')")
const policy = (spec) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', 'guard', {
    spec: { podSelector: { matchLabels: { app: 'web' } }, ...spec },
  })
const FROM_API = { podSelector: { matchLabels: { app: 'api' } } }
const THREE_APPS = [...web(), ...app('api'), ...app('blog')]
const ONLY_API = {
  expect: [{ never: "reaches('app!=api,app!=web', 'web:80')" }, { always: "reaches('app=api', 'web:80')" }],
}
const JOB = {
  template: { spec: { restartPolicy: 'Never', containers: [{ name: 'job', image: 'registry.example/job:1' }] } },
}
const RESTART = { run: 'kubectl rollout restart deploy/web' }
const RELEASE = { run: 'kubectl set image deploy/web web=registry.example/web:2' }
const runs = (version) => `p.spec.containers[0].image.endsWith(':${version}')`
const LOSES_DATA = never("lostData('deployment/web', 'web', '/data')", fault('PodDeletion'))
const PRIVILEGED = { container: { securityContext: { privileged: true } } }
const underLoad = (run, from?) => ({
  traffic: [{ name: 'users', url: 'http://web/', rate: '20/s', from }],
  ...always("failedRequests('users') == 0", { run }),
})
const [PROBED_WEB, SERVICE] = web({ container: PROBED })
const CLAIM = {
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
}
const deletingClaims = (when) => [
  {
    ...web({ spec: { volumeClaimTemplates: [CLAIM], persistentVolumeClaimRetentionPolicy: { [when]: 'Delete' } } })[0],
    kind: 'StatefulSet',
  },
]
const SCALER = {
  name: 'scale',
  image: 'bitnami/kubectl',
  command: ['kubectl', 'scale', 'deploy/web', '--replicas=0'],
}

const VERSIONED = JSON.parse(JSON.stringify(web({ replicas: 3, container: PROBED })))
VERSIONED[0].spec.template.metadata.labels.version = 'v1'
VERSIONED[1].spec.selector.version = 'v1'
const RELABEL = `kubectl patch deploy web -p '{"spec":{"template":{"metadata":{"labels":{"version":"v2"}}}}}'`
const TOLERANT = web({ pod: { tolerations: [{ operator: 'Exists' }] } })
const NODE_LOSS = fault('NodeCrash', 'app=web', '10m')
const IS_UP = ONE_READY[0].always

test.each([
  ['early-shutdown Deployment web containers.0.lifecycle', always("answers('web:80')", RESTART), VERSIONED],
  ['single-replica Deployment web spec.replicas', always(IS_UP, NODE_LOSS), TOLERANT],
  [
    'unready-addresses-published Service web spec.publishNotReadyAddresses',
    { images: SLOW, ...underLoad('kubectl scale deploy/web --replicas=2') },
    [PROBED_WEB, { ...SERVICE, spec: { ...SERVICE.spec, publishNotReadyAddresses: true } }],
  ],
  [
    'policy-blocks-connection NetworkPolicy guard spec.ingress',
    underLoad('kubectl get pods', 'app=api'),
    [...THREE_APPS, policy({})],
  ],
  [
    'claim-not-retained StatefulSet web spec.persistentVolumeClaimRetentionPolicy.whenScaled',
    always(
      { kind: 'PersistentVolumeClaim', metadata: { name: 'data-web-0' } },
      { run: 'kubectl scale sts/web --replicas=0' },
    ),
    deletingClaims('whenScaled'),
  ],
  [
    'claim-not-retained StatefulSet web spec.persistentVolumeClaimRetentionPolicy.whenDeleted',
    always('persistentvolumeclaims.size() >= 1', { run: 'kubectl delete sts/web' }),
    deletingClaims('whenDeleted'),
  ],
  [
    'rbac-rule-lacks ClusterRole scaler rules.0.resources',
    {
      steps: [
        { run: 'kubectl create job now --from=cronjob/night' },
        { wait: "pods.labelled('app=web').size() == 0", within: '2m' },
      ],
    },
    [
      ...web(),
      ACCOUNT,
      role('scaler', { rules: [{ apiGroups: ['apps'], resources: ['deployments'], verbs: ['get', 'patch'] }] }),
      binding('scaler'),
      object('batch/v1', 'CronJob', 'night', {
        spec: {
          schedule: '0 22 * * *',
          jobTemplate: {
            spec: { template: { spec: { serviceAccountName: 'ci', restartPolicy: 'Never', containers: [SCALER] } } },
          },
        },
      }),
    ],
  ],
  ['rbac-grants-access ClusterRole reader rules.0', NO_SECRETS, [ACCOUNT, role('reader', READS), binding('reader')]],
  [
    'rbac-grants-access ClusterRole extra rules.0',
    NO_SECRETS,
    [ACCOUNT, role('extra', READS, { [`${RBAC}/aggregate-to-view`]: 'true' }), binding('view')],
  ],
  [
    'rbac-grants-access RoleBinding grant subjects.0',
    NO_SECRETS,
    [ACCOUNT, role('reader', READS), binding('reader', { kind: 'Group', name: 'system:serviceaccounts' })],
  ],
  ['rbac-grants-access RoleBinding grant roleRef', NO_SECRETS, [ACCOUNT, binding('edit')]],
  [
    'rbac-rule-lacks ClusterRole reader rules.0.verbs',
    always("can('serviceaccount:default/ci', 'watch', 'pods')"),
    [ACCOUNT, role('reader', READS), binding('reader')],
  ],
  ['pod-not-isolated Deployment web', ONLY_API, THREE_APPS],
  [
    'policy-allows-connection NetworkPolicy guard spec.ingress.0',
    ONLY_API,
    [...THREE_APPS, policy({ ingress: [{ from: [{ namespaceSelector: {} }, FROM_API] }] })],
  ],
  [
    'policy-selector-mismatch NetworkPolicy guard spec.podSelector',
    ONLY_API,
    [...THREE_APPS, policy({ podSelector: { matchLabels: { app: 'wbe' } }, ingress: [{ from: [FROM_API] }] })],
  ],
  [
    'policy-blocks-connection NetworkPolicy guard spec.ingress',
    always("reaches('app=api', 'web:80')"),
    [...THREE_APPS, policy({})],
  ],
  [
    'wrong-field Deployment api securityContext.runAsUser',
    always('pods.all(p, has(p.spec.securityContext.runAsUser) && p.spec.securityContext.runAsUser >= 1000)'),
    THREE_APPS,
  ],
  [
    'wrong-field Deployment web containers.0.securityContext.privileged',
    never({ kind: 'Pod', spec: { containers: [PRIVILEGED.container] } }),
    web(PRIVILEGED),
  ],
  [
    'wrong-field Deployment web containers.0.securityContext.privileged',
    never('pods.exists(p, p.spec.containers.exists(c, c.?securityContext.?privileged.orValue(false)))'),
    web(PRIVILEGED),
  ],
  ['wrong-field Deployment web spec.replicas', always('2 <= deployments[0].spec.replicas'), web()],
  [
    'missing-counterpart Deployment web',
    always('deployments.all(d, poddisruptionbudgets.exists(b, b.spec.selector == d.spec.selector))'),
    web({ replicas: 2 }),
  ],
  ['data-not-persistent Deployment web containers.0.volumeMounts', LOSES_DATA, web()],
  [
    'data-not-persistent Deployment web volumes.0',
    LOSES_DATA,
    web({
      pod: { volumes: [{ name: 'data', emptyDir: {} }] },
      container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    }),
  ],
  [
    'rollout-overlap Deployment web spec.strategy',
    never(`pods.ready().exists(p, ${runs(1)}) && pods.ready().exists(p, ${runs(2)})`, RELEASE),
    web({ replicas: 2 }),
  ],
  [
    'evicted-by-taint Deployment web tolerations',
    { steps: [{ run: 'kubectl taint nodes --all a=b:NoExecute' }], expect: ONE_READY },
    web(),
  ],
  [
    'long-wait Deployment web spec.minReadySeconds',
    { steps: [RESTART, { wait: 'rolledOut()', within: '50s' }] },
    web({ spec: { minReadySeconds: 90 } }),
  ],
  [
    'grace-period-too-short Deployment web terminationGracePeriodSeconds',
    {
      images: [{ match: 'registry.example/web', onSigterm: { exitAfter: '50s' } }],
      ...never(
        'pods.exists(p, p.status.?containerStatuses.orValue([]).exists(c, c.state.?terminated.exitCode.orValue(0) == 137))',
        RESTART,
      ),
    },
    web(),
  ],
  [
    'job-blocks-schedule CronJob backup spec.jobTemplate.spec.activeDeadlineSeconds',
    {
      images: [{ match: 'registry.example/job', startup: '5s' }],
      steps: [
        { image: 'registry.example/job', startup: '9h' },
        { after: '11m', image: 'registry.example/job', startup: '5s' },
        { wait: 'jobs.exists(j, has(j.status.succeeded))', within: '25m' },
      ],
    },
    [
      object('batch/v1', 'CronJob', 'backup', {
        spec: { schedule: '9,19,29,39,49,59 * * * *', concurrencyPolicy: 'Forbid', jobTemplate: { spec: JOB } },
      }),
    ],
  ],
  [
    'strict-budget PodDisruptionBudget all spec.minAvailable',
    {
      steps: [
        fault('NodeDrain', 'node-1', '9m'),
        { wait: "pods.all(p, p.spec.?nodeName.orValue('') != 'node-1')", within: '1m' },
      ],
    },
    [
      ...web({ replicas: 2 }),
      object('policy/v1', 'PodDisruptionBudget', 'all', {
        spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } },
      }),
    ],
  ],
  ['service-selector-mismatch Service web spec.selector', always("answers('web:80')", { run: RELABEL }), VERSIONED],
  ['service-selector-mismatch Service web spec.selector', underLoad(RELABEL), VERSIONED],
  [
    'slow-failover Deployment web tolerations',
    { steps: [NODE_LOSS, { wait: `!(${IS_UP})` }, { wait: IS_UP, within: '7m' }] },
    TOLERANT,
  ],
])('%s has a tried cure', (cause, spec, objects) => {
  expect(causeOf(spec, objects)).toBe(cause)
  const { run, fixed } = playPlan(sourceOf(spec, objects), PLAN)
  expect(run.cure.isTried).toBe(true)
  const { source, plan } = fixed()
  expect(playPlan(source, plan).run.properties.map(({ verdict }) => verdict)).not.toContain('broken')
})

test.each([
  [
    'deployments.all(d, d.spec.replicas < 2 || has(d.spec.template.spec.affinity))',
    'wrong-field Deployment web affinity',
  ],
  [
    'deployments.all(d, poddisruptionbudgets.exists(b, b.spec.selector == d.spec.selector) || d.spec.replicas < 2)',
    'missing-counterpart Deployment web',
  ],
  ["answers('web:81')", 'service-port-unknown Service web spec.ports'],
  ['networkpolicies.size() > 0', 'missing-object'],
  ["pods.all(p, p.spec.nodeName != 'node-1')", 'uneven-placement Deployment web topologySpreadConstraints'],
  ["pods.all(p, p.status.phase == 'Running')", 'no-time-to-start'],
  [
    'pods.all(p, pods.all(q, p == q || p.spec.nodeName == q.spec.nodeName))',
    'uneven-placement Deployment web topologySpreadConstraints',
  ],
])('%s is broken by %s', (condition, cause) => {
  expect(causeOf(always(condition, RESTART), web({ replicas: 2 }))).toBe(cause)
})

test.each([
  'pods.all(p, p.spec.containers.all(c, c.env.all(e, !has(e.value))))',
  "secrets.all(s, s.data.key == 'eA==')",
  "pods.all(p, p.spec.containers[1].image == 'a')",
  'deployments.all(d, d.metadata.generation == 5)',
])('no edit overwrites a credential, or a field that is in no manifest: %s', (condition) => {
  const objects = [
    ...web({ container: { env: [{ name: 'PASSWORD', value: 'correct-horse' }] } }),
    object('v1', 'Secret', 'login', { stringData: { key: 'correct-horse' } }),
  ]
  const { cause } = recordingOf(always(condition), objects)
  expect(cause.edits ?? []).toEqual([])
  expect(JSON.stringify(cause)).not.toContain('correct-horse')
})

test.each([
  [{}, 'has no `readinessProbe`', 'Add a'],
  [{ readinessProbe: { tcpSocket: { port: 80 } } }, 'needs no response', '`httpGet`'],
  [PROBED, 'takes too long', 'Lower `periodSeconds`'],
])('the cause of a hang says what is wrong with the probes %j', (container, statement, advice) => {
  const spec = always("answers('http://web/')", fault('ContainerHang', 'app=web', '20s'))
  const { sentence, cure } = recordingOf(spec, web({ replicas: 2, container })).cause
  expect(sentence.en).toContain(statement)
  expect(cure.en).toContain(advice)
})

test.each([
  ['object-deleted Node node-2', always('nodes.size() == 2', { run: 'kubectl delete node node-2' })],
  [
    'command-not-simulated Job now containers.0.image',
    {
      steps: [
        {
          run: 'kubectl create job now --image=registry.k8s.io/kubectl:v1.36.0 -- kubectl scale deploy/web --replicas=0',
        },
        { wait: "pods.labelled('app=web').size() == 0", within: '2m' },
      ],
    },
  ],
  ['unknown', always('nodes.all(n, ready(n))', fault('NodeCrash', 'node-2', '2m'))],
  ['service-selector-mismatch Service web spec.selector', underLoad('kubectl set selector service web app=wbe')],
])('the replicas get no blame for %s', (cause, spec) => {
  expect(causeOf(spec, web({ replicas: 2 }))).toBe(cause)
})

const MIGRATED = "jobs.exists(j, j.metadata.name == 'migrate' && has(j.status.succeeded))"

test.each([
  `!pods.labelled('app=web').ready().exists(p, ${runs(2)}) || ${MIGRATED}`,
  `${MIGRATED} || pods.filter(p, ${runs(2)} && ready(p)).size() == 0`,
  `pods.all(p, ${MIGRATED} || !ready(p) || !${runs(2)})`,
  `pods.ready().exists(p, ${runs(2)}) ? jobs.filter(j, j.status.?succeeded.orValue(0) > 0).size() == 1 : true`,
  `!(jobs.exists(j, !has(j.status.succeeded)) && pods.ready().exists(p, ${runs(2)}))`,
])('the order of a Job and a rollout breaks %s', (condition) => {
  const release = { run: `kubectl create job migrate --image=registry.example/job:1\n${RELEASE.run}` }
  const spec = { images: [{ match: 'registry.example/job', startup: '40s' }], ...always(condition, release) }
  const { cause, recorded } = recordingOf(spec, web({ container: PROBED }))
  const told = (moment) => recorded.moments.find(({ type }) => type === moment).sentence.en
  expect(cause).toMatchObject({ type: 'job-not-awaited', object: { name: 'web' }, isLikely: false })
  expect(told('step')).toContain('creates Job `migrate`, and changes Deployment `web`')
  expect(told('recovery')).toMatch(/^Job `migrate` has completed\. The condition holds again/)
})

test('a recovery is not credited to a Pod that became ready meanwhile', () => {
  const steps = [
    { run: 'kubectl set selector service web app=wbe' },
    { after: '5s', run: 'kubectl scale deploy/web --replicas=2' },
    { after: '30s', run: 'kubectl set selector service web app=web' },
  ]
  const { moments } = recordingOf(always("answers('web:80')", ...steps), web()).recorded
  expect(moments.at(-1).sentence.en).toMatch(/^Service `web` now has `selector/)
})

test('the Pod of a Job behind a Service is a fault of the selector', () => {
  const job = object('batch/v1', 'Job', 'migrate', {
    spec: { template: { ...JOB.template, metadata: { labels: { app: 'web' } } } },
  })
  const spec = {
    images: [{ match: 'registry.example/job', startup: '40s' }],
    ...always("answers('web:80')", { run: `echo '${JSON.stringify(job)}' | kubectl apply -f -` }),
  }
  expect(causeOf(spec, web({ container: PROBED }))).toBe('service-selects-foreign-pod Service web spec.selector')
})

test('without a known cause, the last edit gets no blame and there is no advice', () => {
  const spec = always('configmaps.filter(c, c.metadata.name.size() == 1).size() < 2', {
    run: 'kubectl label deploy web a=b; kubectl create cm a; kubectl create cm b',
  })
  const { cause, recorded } = recordingOf(spec, web())
  expect(cause.type).toBe('unknown')
  expect(recorded.cure).toBeUndefined()
  expect(recorded.cause.en).toMatch(/`kubectl` created `a` and `b` within /)
  expect(recorded.cause['zh-cn']).toMatch(/`kubectl` 在运行开始后.*创建了 `a`、`b`/)
})

test('replicas that are spread evenly over the zones are too few, and not badly placed', () => {
  const constraint = {
    maxSkew: 1,
    topologyKey: 'topology.kubernetes.io/zone',
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: { app: 'web' } },
  }
  const zones = [1, 2, 3].map((zone) => ({
    run: `kubectl label --overwrite node node-${zone} node-${zone + 3} ${constraint.topologyKey}=z${zone}`,
  }))
  const steps = [...zones, ...['node-1', 'node-4'].map((node) => fault('NodeCrash', node, '2m'))]
  const spec = { cluster: 'six-nodes', ...always("pods.labelled('app=web').ready().size() >= 5", ...steps) }
  const onePerNode = { ...constraint, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'DoNotSchedule' }
  const objects = web({ replicas: 6, pod: { topologySpreadConstraints: [constraint, onePerNode] } })
  expect(causeOf(spec, objects)).toBe('no-spare-replica Deployment web spec.replicas')
})

test('a cure says with which changes the run has still failed', () => {
  const spec = always("answers('web:80')", RESTART, { after: '30s', run: 'kubectl delete service web' })
  const { cure } = playPlan(sourceOf(spec, VERSIONED), PLAN).run
  expect(cure).toMatchObject({ isTried: false, failed: { en: expect.stringContaining('preStop') } })
})

test('an earlier rollout does not turn a deletion into a fault of the selector', () => {
  const spec = always("answers('web:80')", RESTART, { after: '90s', run: 'kubectl delete deploy web' })
  const container = { ...PROBED, lifecycle: { preStop: { sleep: { seconds: 10 } } } }
  expect(causeOf(spec, web({ replicas: 2, container }))).toBe('workload-deleted Deployment web')
})

test.each([
  ['pods.ready().size() >= 3', 'Raise', '调大'],
  ['pods.size() <= 1', 'Lower', '调小'],
])('the advice for two replicas under %s is: %s', (condition, english, chinese) => {
  const { type, cure } = recordingOf(always(condition), web({ replicas: 2 })).cause
  expect(type).toBe('replica-count')
  expect(Object.values(cure)).toEqual([expect.stringContaining(english), expect.stringContaining(chinese)])
})

test('a liveness probe gets no blame for restarting a container that hangs', () => {
  const spec = { images: SLOW, ...always('pods.ready().size() >= 2', fault('ContainerHang', 'app=web', '2m')) }
  const probe = PROBED.readinessProbe
  const container = {
    livenessProbe: { ...probe, initialDelaySeconds: 30 },
    readinessProbe: { ...probe, failureThreshold: 30 },
  }
  expect(causeOf(spec, web({ replicas: 2, container }))).toBe('no-spare-replica Deployment web spec.replicas')
})

test.each(['>= 2', '> 0', '== 2', '!= 0'])('a step that scales to 0 is the cause of breaking replicas %s', (bound) => {
  const spec = always(`deployments.all(d, d.spec.replicas ${bound})`, { run: 'kubectl scale deploy/web --replicas=0' })
  expect(recordingOf(spec, web({ replicas: 2 })).cause.sentence.en).toMatch(/command lowers .* from 2 to 0/)
})

test.each([
  ['web', true],
  ['api', false],
])('a step that scales web overrides an autoscaler of %s: %s', (name, isOverridden) => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name }
  const autoscaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
    spec: { scaleTargetRef, minReplicas: 2, maxReplicas: 4 },
  })
  const options = { replicas: 2, container: { resources: { requests: { cpu: '10m' } } } }
  const spec = always('deployments.all(d, d.spec.replicas >= 2)', { run: 'kubectl scale deploy/web --replicas=1' })
  const { cause } = recordingOf(spec, [...web(options), ...app('api', options), autoscaler])
  expect(cause.type).toBe('scaled-down')
  expect(cause.sentence.en.includes('autoscaler')).toBe(isOverridden)
})

test.each([
  ['Ingress', 'NetworkPolicy guard spec.podSelector'],
  ['Egress', 'pod-not-isolated Deployment web'],
])('for an open server, an %s policy that selects nothing leads to %s', (type, cause) => {
  const idle = policy({ podSelector: { matchLabels: { app: 'batch' } }, policyTypes: [type] })
  expect(causeOf(never("reaches('app=api', 'web:80')"), [...THREE_APPS, idle])).toContain(cause)
})

test.each([
  ['PodDeletion', 'Never', 0, 0, 'backoff-limit-too-low'],
  ['ContainerCrash', 'OnFailure', 1, 0, 'backoff-limit-too-low'],
  ['PodDeletion', 'Never', 2, 3, 'container-crashes'],
  ['ContainerCrash', 'Never', 2, 3, 'container-crashes'],
])(
  'a %s in a Job with restartPolicy %s, backoffLimit %i and exit code %i: %s',
  (kind, restartPolicy, backoffLimit, code, type) => {
    const containers = [{ name: 'job', image: 'busybox:1.37', command: ['sh', '-c', `sleep 20; exit ${code}`] }]
    const template = { metadata: { labels: { app: 'job' } }, spec: { restartPolicy, containers } }
    const cronJob = object('batch/v1', 'CronJob', 'report', {
      spec: { schedule: '0 0 1 1 *', jobTemplate: { spec: { backoffLimit, template } } },
    })
    const steps = [{ run: 'kubectl create job a --from=cronjob/report' }, { after: '8s', ...fault(kind, 'app=job') }]
    const spec = { steps, expect: [{ eventually: { kind: 'Job', status: { succeeded: 1 } } }] }
    expect(recordingOf(spec, [cronJob]).cause.type).toBe(type)
  },
)

test.each([
  ['deployments.all(d, d.spec.replicas <= 5)', 'kubectl scale deploy/web --replicas=6', true],
  ["services.all(s, s.spec.type == 'ClusterIP')", 'kubectl patch svc web -p "spec: {type: NodePort}"', true],
  ['deployments.all(d, d.spec.replicas > 1 || !has(d.metadata.labels))', 'kubectl label deploy web a=b', false],
])('the cause of breaking %s with %j says whether the step wrote the field', (condition, run, isWritten) => {
  const { cause } = recordingOf(always(condition, { run }), web())
  expect(cause.type).toBe('wrong-field')
  expect(cause.sentence.en.includes('A step has changed')).toBe(isWritten)
})

test('replicas that an autoscaler has written are blamed on its range', () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
  const autoscaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'scaler', {
    spec: { scaleTargetRef, minReplicas: 3, maxReplicas: 4 },
  })
  const objects = [...web({ container: { resources: { requests: { cpu: '100m' } } } }), autoscaler]
  expect(causeOf(always('deployments.all(d, d.spec.replicas <= 2)'), objects)).toMatch(
    /^autoscaler-range HorizontalPodAutoscaler scaler/,
  )
})

test.each([
  [{}, 'it has no `readinessProbe`'],
  [{ readinessProbe: { exec: { command: ['true'] } } }, 'its `readinessProbe` does not test port 80'],
])('a modelled server that is still loading blames the probes %j, and not the port', (probes, reason) => {
  const objects = web({ container: { image: 'kubefold/tea-shop:1.4', ...probes } })
  const { cause } = recordingOf(always("answers('web:80')"), objects)
  expect(cause.sentence.en).toContain(`still starting, because ${reason}`)
})

test('a server that never listens is not said to be starting', () => {
  const objects = web({ container: { image: 'busybox:1.36', command: ['sleep', 'infinity'] } })
  expect(recordingOf(always("answers('web:80')"), objects).cause.sentence.en).not.toContain('still starting')
})

test.each([
  [{ failurePolicy: 'Ignore' }, 'webhooks.0.failurePolicy'],
  [{ objectSelector: { matchLabels: { app: 'other' } } }, 'webhooks.0'],
])('a Pod that a webhook with %j has not checked blames that webhook', (fields, field) => {
  const webhook = {
    name: 'guard.example.com',
    rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], operations: ['CREATE'] }],
    clientConfig: { service: { namespace: 'default', name: 'api', port: 80 } },
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    ...fields,
  }
  const kind = 'ValidatingWebhookConfiguration'
  const guard = object('admissionregistration.k8s.io/v1', kind, 'guard', { webhooks: [webhook] })
  const spec = never(
    "pods.labelled('app=api').ready().size() == 0 && pods.labelled('app=web').exists(p, p.status.phase == 'Pending')",
    fault('PodDeletion', 'app=api'),
    { after: '5s', ...fault('PodDeletion') },
  )
  const images = [{ match: 'registry.example/api', startup: '20s' }]
  expect(causeOf({ ...spec, images }, [...web(), ...app('api', { container: PROBED }), guard])).toBe(
    `request-not-guarded ${kind} guard ${field}`,
  )
})

test('a script that deletes a Pod gets the blame for its loss', () => {
  const command = ['sh', '-c', 'sleep 20; kubectl delete pods -l app=web; sleep infinity']
  const [cleaner] = app('cleaner', { pod: { serviceAccountName: 'ci' }, container: { image: 'alpine/k8s:1.36.3' } })
  cleaner.spec.template.spec.containers[0].command = command
  const objects = [...web(), cleaner, ACCOUNT, binding('edit')]
  expect(causeOf({ duration: '1m', ...always(IS_UP) }, objects)).toBe('object-deleted Deployment cleaner')
})

test('the cause of Pods that are pinned to a lost node begins with their nodeSelector', () => {
  const objects = web({ replicas: 2, pod: { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } } })
  const steps = [fault('NodeCrash', 'node-1', '10m'), { wait: `!(${IS_UP})` }, { wait: IS_UP, within: '2m' }]
  expect(recordingOf({ steps }, objects).cause.sentence.en).toMatch(/^[^.]*`nodeSelector`.* Kubernetes waits/)
})

test.each(['ContainerCrash', 'PodDeletion'])(
  'a script that forgets its Pods after a %s is blamed for creating more',
  (kind) => {
    const script = 'kubectl run extra-$RANDOM --labels=app=extra --image=nginx:1.27; sleep 3600'
    const container = { image: 'alpine/k8s:1.36.3', command: ['sh', '-c', script] }
    const [controller] = web({
      replicas: 1,
      container,
      pod: { serviceAccountName: 'ci', terminationGracePeriodSeconds: 1 },
    })
    const { cause } = recordingOf(never("pods.labelled('app=extra').size() > 1", fault(kind)), [
      controller,
      ACCOUNT,
      binding('edit'),
    ])
    expect(cause.sentence.en).toContain('creates more, although enough exist')
  },
)

test('a replacement that its podAffinity keeps Pending is not blamed on the readiness probe', () => {
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'cache' } } }
  const pod = { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }
  const objects = [
    ...web({ pod, container: { lifecycle: { preStop: { sleep: { seconds: 5 } } } } }),
    ...app('cache', { pod: { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } } }),
  ]
  const spec = { ...underLoad(''), images: SLOW, steps: [fault('NodeDrain', 'app=web', '10s')] }
  expect(causeOf(spec, objects)).toBe('unschedulable-pod Deployment web affinity.podAffinity')
})

test.each([
  [{ schedule: '* * * * *' }, 'frequent-schedule CronJob night spec.schedule'],
  [{ schedule: '*/2 * * * *' }, 'frequent-schedule CronJob night spec.schedule'],
  [
    { schedule: '*/2 * * * *', successfulJobsHistoryLimit: 50 },
    'finished-jobs-kept CronJob night spec.jobTemplate.spec.ttlSecondsAfterFinished',
  ],
])('too many Jobs of a CronJob with %j', (fields, expected) => {
  const cronJob = object('batch/v1', 'CronJob', 'night', { spec: { ...fields, jobTemplate: { spec: JOB } } })
  expect(causeOf({ duration: '5m', ...always('jobs.size() <= 1') }, [cronJob])).toBe(expected)
})

test('a missing Job is blamed on a schedule that was not due', () => {
  const cronJob = object('batch/v1', 'CronJob', 'night', {
    spec: { schedule: '5 3 * * *', jobTemplate: { spec: JOB } },
  })
  const spec = { duration: '5m', expect: [{ eventually: 'jobs.size() >= 1', within: '5m' }] }
  expect(causeOf(spec, [cronJob])).toBe('schedule-not-due CronJob night spec.schedule')
})

test.each([
  [never("can('serviceaccount:default/ci', 'get', 'secrets', {'name': 'other'})"), []],
  [
    always(
      "permissions('serviceaccount:default/ci').atMost([{'verbs': ['get'], 'resources': ['secrets'], 'names': ['own']}])",
    ),
    [['own']],
  ],
])('a rule with empty resourceNames is to be narrowed, and not unbound, for %j', (spec, values) => {
  const rules = [{ apiGroups: [''], resources: ['secrets'], verbs: ['get'], resourceNames: [] }]
  const { field, edits } = recordingOf(spec, [ACCOUNT, role('reader', { rules }), binding('reader')]).cause
  expect(field).toEqual(['rules', 0, 'resourceNames'])
  expect(edits.flat().map(({ value }) => value)).toEqual(values)
})

test('a Service whose ready Pod is on another node is not said to have none', () => {
  const objects = web({ pod: { nodeSelector: { 'kubernetes.io/hostname': 'node-2' } } })
  objects[1].spec.internalTrafficPolicy = 'Local'
  const recording = recordingOf(always("answers('http://web/')"), objects)
  const story = JSON.stringify(recording)
  expect(story).toContain("none of its ready Pods is on the client's node")
  expect(story).not.toContain('no ready Pod')
  expect(recording.cause.field).toEqual(['spec', 'internalTrafficPolicy'])
})

test('a selector that a step has changed is said to be so', () => {
  const run = `kubectl patch svc web -p '{"spec":{"selector":{"app":"wbe"}}}'`
  const { cause } = recordingOf(always("answers('http://web/')", { run }), web())
  expect(cause.sentence.en).toContain('A step has changed that field.')
})
