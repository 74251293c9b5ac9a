import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { imageOf, manifest, workload } from '../exhaustive-fixtures.ts'
import { checkPrograms, HOOK, NO_FAILURES, PROBE, restartOf, server, USERS } from './fixtures.ts'

const WEB = 'registry.example.com/web'
const RELEASE = { ...USERS, ...restartOf('web'), ...NO_FAILURES }
const SOUND = { ...PROBE, ...HOOK }

describe('the start', () => {
  test('a release without a readiness probe holds only for a program that starts at once', () => {
    const { verdicts, expectations, findings, text } = checkPrograms(RELEASE, server('web', HOOK))
    expect(verdicts).toEqual([['web starts at once']])
    expect(expectations[0].verdict).toBe('held')
    expect(findings).toMatchObject([
      { rule: 'check-conditional', severity: 'warning', isFixTried: true, rootCause: { type: 'ready-too-early' } },
    ])
    expect(text).toContain('If web takes 5s to start')
    expect(text).not.toContain('only the first conditions')
    expect(text).toMatch(/readinessProbe.*whichever ordinary program you run/)
    expect(text).toContain(`images: [{match: ${WEB}, startup: "0s"}]`)
  })

  test.each([
    ['with the probe, it holds outright', SOUND, {}, 'held'],
    ['a stated start is not varied', HOOK, { startup: '0s' }, 'held'],
    ['a stated slow start breaks it', HOOK, { startup: '5s' }, 'broken'],
    ['a rule about something else leaves the start unknown', HOOK, { listens: [80] }, ['web starts at once']],
  ])('%s', (_title, container, rule, verdict) => {
    const images = [{ match: WEB, ...rule }]
    expect(checkPrograms({ ...RELEASE, images }, server('web', container)).verdicts).toEqual([verdict])
  })

  test('the hook of an old Pod is not blamed while it still runs', () => {
    const { findings } = checkPrograms({ ...RELEASE, images: [{ match: WEB, startup: '700ms' }] }, server('web', HOOK))
    expect(findings).toMatchObject([{ rule: 'check-broken', rootCause: { type: 'ready-too-early' } }])
  })

  test('a rule for one version leaves the next unknown', () => {
    const steps = [{ run: `kubectl set image deployment/web main=${WEB}:2` }]
    const images = [{ match: imageOf('web'), startup: '0s' }]
    expect(checkPrograms({ ...RELEASE, steps, images }, server('web', HOOK)).verdicts).toEqual([['web starts at once']])
  })

  test('a rule for one version is not offered as the place for the fact', () => {
    const steps = [{ run: `kubectl set image deployment/web main=${WEB}:2` }]
    const images = [{ match: imageOf('web'), startup: '0s' }]
    const { text } = checkPrograms({ ...RELEASE, steps, images }, server('web', HOOK))
    expect(text).toContain(`write \`images: [{match: ${WEB}, startup: "0s"}]\``)
  })

  test.each([
    [[], 'conditional'],
    [[{ match: WEB, startup: '20s' }], 'held'],
  ])('with the rules %j, an order of two starts is %s', (images, verdict) => {
    const isReady = (name) => `pods.labelled('app=${name}').ready().size() > 0`
    const spec = { images, expect: [{ always: `!(${isReady('web')}) || ${isReady('api')}`, after: 'installStart' }] }
    const lateProbe = { readinessProbe: { ...PROBE.readinessProbe, initialDelaySeconds: 2 } }
    const { verdicts } = checkPrograms(spec, [...server('api', PROBE), ...server('web', lateProbe)])
    expect(verdicts).toEqual([verdict === 'held' ? verdict : [expect.stringMatching(/^api starts /)]])
  })

  test('the limit is the longest start that does no harm, and belongs in the existing rule', () => {
    const spec = {
      steps: [{ fault: 'PodDeletion', target: 'app=web', name: 'loss' }],
      // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
      expect: [{ when: "!answers('web:80')", then: "answers('web:80')", within: '3500ms' }],
    }
    const noHook = server('web', {}, { replicas: 1 })
    const { verdicts, text } = checkPrograms({ ...spec, images: [{ match: WEB, listens: [80] }] }, noHook)
    const [, limit] = /^web starts within (\ds)$/.exec(verdicts[0][0])
    expect(text).toContain(`add \`startup: "${limit}"\` to the image rule "${WEB}"`)
    const stating = (startup) => checkPrograms({ ...spec, images: [{ match: WEB, startup }] }, noHook).verdicts
    expect(stating(limit)).toEqual(['held'])
    expect(stating(`${Number.parseInt(limit, 10) + 1}s`)).toEqual(['broken'])
  })

  test('a probe that kills an ordinary start is found without any step', () => {
    const livenessProbe = { tcpSocket: { port: 80 }, periodSeconds: 1, failureThreshold: 3 }
    const { verdicts, text } = checkPrograms(
      { expect: [{ always: 'ready' }] },
      server('web', { ...PROBE, livenessProbe }),
    )
    expect(verdicts).toEqual([[expect.stringMatching(/^web starts within [123]s$/)]])
    expect(text).toContain('the manifests never become ready')
  })

  test('the installation is judged with slow programs too', () => {
    const spec = { expect: [{ eventually: 'ready', after: 'installStart', within: '4s' }] }
    const verdicts = (within) =>
      checkPrograms({ expect: [{ ...spec.expect[0], within }] }, server('web', PROBE)).verdicts
    expect(verdicts('5s')).toEqual([[expect.stringMatching(/^web starts /)]])
    expect(verdicts('30s')).toEqual(['held'])
  })
})

describe('calls', () => {
  const env = [{ name: 'CACHE_URL', value: 'http://cache' }]
  const CACHE_RESTART = { ...USERS, ...restartOf('cache'), ...NO_FAILURES }
  const web = (container = {}) => server('web', { ...SOUND, env, ...container })

  test('an outage of a server that the manifests name counts', () => {
    const objects = [...web(), ...server('cache', PROBE)]
    const { verdicts, text } = checkPrograms(CACHE_RESTART, objects)
    expect(verdicts).toEqual([['web does not need cache']])
    expect(text).toContain(`images: [{match: ${WEB}, paths: {"/*": {}}}]`)
    const images = [{ match: WEB, paths: { '/*': {} } }]
    expect(checkPrograms({ ...CACHE_RESTART, images }, objects).verdicts).toEqual(['held'])
  })

  test('also if the probe requests the path of the users', () => {
    const objects = [...web({ readinessProbe: { httpGet: { path: '/', port: 80 } } }), ...server('cache', PROBE)]
    expect(checkPrograms(CACHE_RESTART, objects).verdicts).toEqual([['web does not need cache']])
  })

  test('a callee that stays available is no condition', () => {
    const { verdicts, triedPrograms } = checkPrograms(CACHE_RESTART, [...web(), ...server('cache', SOUND)])
    expect(verdicts).toEqual(['held'])
    expect(triedPrograms).toContain('web → cache')
  })

  test('facts that break it only together are alternatives', () => {
    const { verdicts } = checkPrograms(CACHE_RESTART, [...web(), ...server('cache', HOOK)])
    expect(verdicts).toEqual([['cache starts at once or web does not need cache']])
  })

  test('a call that a NetworkPolicy blocks counts', () => {
    const policy = manifest('networking.k8s.io/v1', 'NetworkPolicy', 'cache', {
      spec: { podSelector: { matchLabels: { app: 'cache' } }, policyTypes: ['Ingress'] },
    })
    const { verdicts } = checkPrograms(RELEASE, [...web(), ...server('cache', SOUND), policy])
    expect(verdicts).toEqual([['web does not need cache']])
  })

  test('a callee that only chance has spread over the zones counts', () => {
    const spread = (app) => ({
      topologySpreadConstraints: [
        {
          maxSkew: 1,
          topologyKey: 'topology.kubernetes.io/zone',
          whenUnsatisfiable: 'DoNotSchedule',
          labelSelector: { matchLabels: { app } },
        },
      ],
    })
    const spec = {
      ...USERS,
      nodes: [{ count: 2, zones: ['a', 'b'] }],
      steps: [{ forEach: 'zone', fault: 'NodeCrash', duration: '2m' }],
      duration: '2m',
      // biome-ignore lint/suspicious/noThenProperty: it is a field of the file format
      expect: [{ when: "errorRate('users', '10s') > 0.01", then: "errorRate('users', '10s') < 0.01", within: '90s' }],
    }
    const caller = server('web', { ...SOUND, env }, { pod: spread('web') })
    const { verdicts, text } = checkPrograms(spec, [...caller, ...server('cache', SOUND)])
    expect(verdicts).toEqual([['web does not need cache']])
    expect(text).toContain('and the scheduler puts Pods together')
    expect(checkPrograms(spec, [...caller, ...server('cache', SOUND, { pod: spread('cache') })]).verdicts).toEqual([
      'held',
    ])
  })

  test('a call to a Service whose Pods are not in the files does not', () => {
    const elsewhere = manifest('v1', 'Service', 'cache', { spec: { ports: [{ port: 80 }] } })
    expect(checkPrograms(RELEASE, [...web(), elsewhere]).verdicts).toEqual(['held'])
  })

  test('each value of forEach is tried, and a condition that sends requests counts too', () => {
    const spec = {
      steps: [{ forEach: 'node', fault: 'NodeDrain', duration: '20s' }],
      expect: [{ always: "answers('http://web/')" }],
    }
    const { verdicts, text } = checkPrograms(spec, [...web(), ...server('cache', PROBE, { replicas: 1 })])
    expect(verdicts).toEqual([['web does not need cache']])
    expect(text).toMatch(/this happens for node-\d/)
  })
})

describe('the cost of a request', () => {
  const limited = server('web', { ...SOUND, resources: { limits: { cpu: '500m' } } })
  const load = (rate, images) => ({
    traffic: [{ name: 'users', url: 'http://web/', rate }],
    expect: [{ always: "errorRate('users', '10s') < 0.01" }],
    ...(images && { images }),
  })

  test.each([
    ['1100/s', undefined, ['a request costs web at most 0.9ms of CPU']],
    ['1100/s', [{ match: WEB, request: { latency: '1ms' } }], ['a request costs web at most 0.9ms of CPU']],
    ['1100/s', [{ match: WEB, request: { cpu: '0.9ms' } }], 'held'],
    ['100/s', undefined, 'held'],
  ])('at %s with the rules %j: %j', (rate, images, verdict) => {
    expect(checkPrograms(load(rate, images), limited).verdicts).toEqual([verdict])
  })
})

describe('SIGTERM', () => {
  const spec = {
    ...restartOf('web'),
    expect: [{ eventually: "pods.labelled('app=web').size() == 2 && rolledOut()", within: '10s' }],
    duration: '15s',
  }

  test('Pods that must be gone soon are so only if the program exits', () => {
    const { verdicts, text } = checkPrograms({ ...spec, images: [{ match: WEB, startup: '0s' }] }, server('web', {}))
    expect(verdicts).toEqual([['web exits on SIGTERM as soon as it has no request']])
    expect(text).toContain('add `onSigterm: drain`')
  })

  test('a stated shutdown is not varied', () => {
    const images = [{ match: WEB, startup: '0s', onSigterm: 'drain' }]
    expect(checkPrograms({ ...spec, images }, server('web', {})).verdicts).toEqual(['held'])
  })
})

test('each expectation gets its own conditions, and all of them', () => {
  const spec = {
    ...USERS,
    steps: [{ run: 'kubectl rollout restart deployment/web deployment/cache' }],
    expect: [{ always: 'deployments.size() == 2' }, ...NO_FAILURES.expect],
  }
  const env = [{ name: 'CACHE_URL', value: 'http://cache' }]
  const { verdicts } = checkPrograms(spec, [...server('web', { ...HOOK, env }), ...server('cache', PROBE)])
  expect(verdicts[0]).toBe('held')
  expect(verdicts[1].toSorted()).toEqual(['web does not need cache', 'web starts at once'])
})

test('the required faults are tried with ordinary programs', () => {
  const spec = { ...USERS, ...NO_FAILURES, faults: { kinds: ['PodDeletion'] }, runs: 6 }
  expect(checkPrograms(spec, server('web', HOOK)).verdicts).toEqual([['web starts at once']])
  expect(checkPrograms(spec, server('web', SOUND)).verdicts).toEqual(['held'])
})

test('a step that only a quick program passes is a condition of every expectation', () => {
  const steps = [
    { run: 'kubectl rollout restart deployment/web && kubectl rollout status deployment/web --timeout=9s' },
  ]
  const { verdicts, text } = checkPrograms({ steps, expect: [{ eventually: 'ready' }] }, server('web', PROBE))
  expect(verdicts).toEqual([[expect.stringMatching(/^web starts /)]])
  expect(text).toContain('a step fails')
})

test.each([
  ['Allow', undefined, ['report finishes within 4m30s']],
  ['Allow', [{ match: 'registry.example.com/report', startup: '1m' }], 'held'],
  ['Forbid', undefined, 'held'],
])('Jobs of a CronJob with %s and the rules %j never overlap: %j', (concurrencyPolicy, images, verdict) => {
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: imageOf('report') }] }
  const cronJob = manifest('batch/v1', 'CronJob', 'report', {
    spec: { schedule: '*/5 * * * *', concurrencyPolicy, jobTemplate: { spec: { template: { spec: pod } } } },
  })
  const always = 'jobs.filter(j, j.status.?active.orValue(0) > 0).size() <= 1'
  expect(checkPrograms({ duration: '20m', expect: [{ always }], images }, [cronJob]).verdicts).toEqual([verdict])
})

test('a modelled program is not varied', () => {
  const result = checkPrograms(
    RELEASE,
    workload('web', { container: { image: 'nginx:1.27', ...SOUND, readinessProbe: undefined } }),
  )
  expect(result.triedPrograms).toBeUndefined()
})

describe('a failure', () => {
  test('says which programs it spares, and its fix says which it cures', () => {
    const { verdicts, text } = checkPrograms(RELEASE, server('web', {}))
    expect(verdicts).toEqual(['broken'])
    expect(text).toContain('but not if you let the program serve for another 5s (`onSigterm: {drainAfter: 5s}`)')
    expect(text).toMatch(/preStop.*violates no expectation, but only if web starts at once/)
  })

  test('has a fix without a condition if that cures every program', () => {
    const { text } = checkPrograms(RELEASE, server('web', PROBE))
    expect(text).toMatch(/preStop.*violates no expectation\./)
    const images = [{ match: WEB, onSigterm: { drainAfter: '5s' } }]
    expect(checkPrograms({ ...RELEASE, images }, server('web', PROBE)).verdicts).toEqual(['held'])
  })

  test('says that neither another shutdown nor its fix ends the race on a kept connection', () => {
    const traffic = [{ name: 'users', url: 'http://web/', rate: '50/s', keepAlive: true }]
    const { text } = checkPrograms({ ...RELEASE, traffic }, server('web', PROBE))
    expect(text).toContain('5s}`). Even then, the expectation holds only if no request of users loses a race')
    expect(text).toMatch(/preStop.*violates no expectation, but only if no request of users loses a race/)
  })

  test('offers no other shutdown than the stated one', () => {
    const { verdicts, text } = checkPrograms(
      { ...RELEASE, images: [{ match: WEB, onSigterm: 'drain' }] },
      server('web', PROBE),
    )
    expect(verdicts).toEqual(['broken'])
    expect(text).toContain('This also happens with programs that are slower than their stand-ins.')
  })
})

test.each([
  [{ type: 'Recreate' }, 'held'],
  [{ rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }, [expect.stringMatching(/^web exits on SIGTERM/)]],
])('with the strategy %j, a new Pod beside the old one on its volume gives %j', (strategy, verdict) => {
  const storageClass = manifest('storage.k8s.io/v1', 'StorageClass', 'files', { provisioner: 'files.example.com' })
  const request = {
    storageClassName: 'files',
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: '1Gi' } },
  }
  const pod = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }
  const container = { volumeMounts: [{ name: 'data', mountPath: '/data' }] }
  const objects = [
    ...server('web', container, { replicas: 1, pod, spec: { strategy } }),
    storageClass,
    manifest('v1', 'PersistentVolumeClaim', 'data', { spec: request }),
  ]
  const spec = {
    ...restartOf('web'),
    duration: '2m',
    expect: [{ always: "runningPods().labelled('app=web').size() <= 1" }],
  }
  expect(checkPrograms(spec, objects).verdicts).toEqual([verdict])
})

test('a condition on the running Pods of one workload blames that workload for a lucky placement', () => {
  const spec = {
    steps: [{ forEach: 'node', fault: 'NodeCrash', duration: '30s' }],
    expect: [{ always: "runningPods().labelled('app=web').size() >= 1" }],
  }
  const { expectations } = checkPrograms(spec, [...server('api', {}, { replicas: 5 }), ...server('web', {})])
  expect(expectations[0].reason).toContain('the Pods of Deployment default/web were spread over nodes only by chance')
})

test('a ban on every verb is cured by narrowing the role, and not by emptying its binding', () => {
  const rules = [{ apiGroups: [''], resources: ['pods', 'secrets'], verbs: ['list', 'watch'] }]
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' }
  const subjects = [{ kind: 'ServiceAccount', name: 'default' }]
  const { text } = checkPrograms({ expect: [{ never: "can('serviceaccount:default/default', '*', 'secrets')" }] }, [
    manifest('rbac.authorization.k8s.io/v1', 'Role', 'reader', { rules }),
    manifest('rbac.authorization.k8s.io/v1', 'RoleBinding', 'reader', { roleRef, subjects }),
  ])
  expect(text).toMatch(/Fix: Set `rules.* in Role `reader`/)
})
