/** The classic bugs of controllers, each with a correct twin that must give no alarm. */
import { describe, expect, test } from 'vitest'
import {
  addFinalizer,
  type ControllerDefinition,
  cluster,
  defineController,
  type ExploreOptions,
  explore,
  isApiError,
  removeFinalizer,
  setControllerReference,
} from '../../index.ts'

const CRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: apps.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: apps, kind: App}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`
const APP = { apiVersion: 'example.com/v1', kind: 'App', metadata: { name: 'a' } }
const create = ({ apply }) => apply(APP)
const remove = (cluster) => cluster.delete('apps.example.com', 'a')
const configMap = (metadata, data = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data })
const onSpecChange = {
  for: {
    resource: 'apps.example.com',
    predicate: ({ before, after }) => before?.metadata.generation !== after?.metadata.generation,
  },
}

/** A controller whose function receives the App, if it exists. */
const operator = (reconcile, fields: Partial<ControllerDefinition> = {}) =>
  defineController({
    name: 'operator',
    for: 'apps.example.com',
    reconcile(request, context) {
      const app = context.apiReader.get('apps.example.com', request)
      return app && reconcile(app, context)
    },
    ...fields,
  })

const search = (controllers, options: Partial<ExploreOptions> = {}) =>
  explore({
    controllers: [controllers].flat(),
    cluster: { nodes: 1 },
    setup: ({ apply }) => apply(CRD),
    steps: { create },
    ...options,
  })

/** For each failure, its faults and its problems. */
const findings = (controllers, options: Partial<ExploreOptions> = {}) =>
  search(controllers, options).failures.map(
    ({ plan, problems }) => `${plan.faults.map(({ type }) => type).join() || 'no fault'}: ${problems.join('; ')}`,
  )

const only = (pattern: RegExp) => [expect.stringMatching(pattern)]

describe('writes stop', () => {
  const stamp =
    (requeueAfter?) =>
    (app, { client, now }) => {
      client.status.patch(app, { status: { seen: now } })
      return { requeueAfter }
    }
  const LOOP = /^no fault: controller "operator" never stops writing apps.example.com default\/a: .* change status.seen/

  test('a timestamp in the status is a hot loop, also inside a long step', () => {
    const steps = { create: (cluster) => [create(cluster), cluster.advance('24h')] }
    expect(findings(operator(stamp()), { steps })).toEqual(only(LOOP))
  })

  test('so is one with a short delay, unless the check is off', () => {
    const slow = operator(stamp('5s'), onSpecChange)
    expect(findings(slow)).toEqual(only(LOOP))
    expect(findings(slow, { health: { writesStop: false }, faultTypes: [] })).toEqual([])
  })

  test('a slow heartbeat passes, although faults shift it', () => {
    expect(findings(operator(stamp('1m'), onSpecChange))).toEqual([])
    expect(findings(operator(stamp('10s'), onSpecChange), { maxRuns: 2 })).toEqual([])
  })

  test('a resync that changes nothing passes', () => {
    const resync = operator((app, { client }) => {
      client.status.patch(app, { status: { phase: 'Ready' } })
      return { requeueAfter: '9s' }
    })
    expect(findings(resync, { faultTypes: ['crash'] })).toEqual([])
  })

  const spawner = (limit, kept = Number.POSITIVE_INFINITY) =>
    operator((_, { client, apiReader }) => {
      const children = apiReader.list('configmaps', { labelSelector: 'app=a' })
      if (children.length >= limit) return
      if (children.length >= kept) client.delete(children[0])
      client.create(configMap({ generateName: 'a-', labels: { app: 'a' } }))
      return { requeueAfter: '3m' }
    })

  test('children are created slowly and without end, unlike a gradual scale-up or a limited history', () => {
    expect(findings(spawner(1000))).toEqual(
      only(/^no fault: controller "operator" never stops creating configmaps: 40 more in 2h/),
    )
    expect(findings(spawner(1000), { health: { writesStop: false }, faultTypes: [] })).toEqual([])
    for (const twin of [spawner(20), spawner(1000, 10)]) expect(findings(twin, { faultTypes: [] })).toEqual([])
  })

  test('a child is recreated at each resync', () => {
    const recreator = operator((_, { client }) => {
      client.delete(configMap({ name: 'a' }), { ignoreNotFound: true })
      client.create(configMap({ name: 'a' }))
      return { requeueAfter: '1m' }
    })
    expect(findings(recreator)).toEqual(
      only(/^no fault: .* never stops writing configmaps default\/a: .*create, delete/),
    )
  })

  test('many creations in one reconcile are no loop, but one in each reconcile is', () => {
    const batch = operator((_, { client }) => {
      for (let index = 0; index < 510; index++) client.create(configMap({ name: `a-${index}` }))
    })
    expect(findings(batch, { faultTypes: [] })).toEqual([])
    const child = (app) => setControllerReference(app, configMap({ namespace: 'default', generateName: 'a-' }))
    const loop = operator((app, { client }) => void client.create(child(app)), { owns: ['configmaps'] })
    expect(findings(loop)).toEqual(only(/^no fault: .* never stops writing configmaps in namespace default/))
  })

  const labeller = (name, label, fields = {}) =>
    operator(
      (app, { client }) => {
        client.patch(app, { metadata: { labels: { [label]: name } } })
        return { requeueAfter: '1m' }
      },
      { name, ...fields },
    )

  test.each([{}, onSpecChange])('two controllers fight over a field, quickly or slowly (%#)', (fields) => {
    expect(findings([labeller('red', 'team', fields), labeller('blue', 'team', fields)])).toEqual(
      only(/^no fault: controllers "blue" and "red" fight over .*default\/a.* change metadata.labels.team/),
    )
    const twins = [labeller('red', 'one', fields), labeller('blue', 'other', fields)]
    expect(findings(twins, { faultTypes: ['crash'] })).toEqual([])
  })
})

describe('deletions finish', () => {
  const keeper = (isReleased) =>
    operator((app, { client }) => {
      const isChanged = app.metadata.deletionTimestamp
        ? isReleased && removeFinalizer(app, 'example.com/keep')
        : addFinalizer(app, 'example.com/keep')
      if (isChanged) client.update(app)
    })
  const STUCK = 'App default/a stays Terminating: no controller removes the finalizer "example.com/keep"'

  test('a finalizer is never removed', () => {
    const steps = { create, remove }
    expect(findings(keeper(false), { steps })).toEqual([`no fault: ${STUCK}`])
    expect(findings(keeper(false), { steps, health: { deletionsFinish: false }, faultTypes: [] })).toEqual([])
    expect(findings(keeper(true), { steps })).toEqual([])
  })

  test('kubectl delete waits for it with few checks, and still ends once it is removed', () => {
    const { apply, run, world } = cluster({ nodes: 1 })
    apply(configMap({ name: 'a', finalizers: ['example.com/keep'] }))
    run(`(sleep 3000; kubectl patch configmap a -p '{"metadata":{"finalizers":null}}') &`)
    expect(run('kubectl delete configmap a').code).toBe(0)
    expect(world().factCount).toBeLessThan(12_000)
  })

  test.each([
    ({ run }) => run('kubectl delete apps.example.com a --timeout=10s'),
    (cluster) => [remove(cluster), cluster.waitFor(() => !cluster.get('apps.example.com', 'a'))],
  ])('the finalizer is named if the step waits for it (%#)', (wait) => {
    expect(findings(keeper(false), { steps: { create, wait } })).toEqual([expect.stringContaining(STUCK)])
  })
})

const workload = (kind, podSpec = {}, spec = {}) =>
  operator((app, { client }) => {
    const labels = { app: 'a' }
    const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }], ...podSpec } }
    const wanted = setControllerReference(app, {
      ...{ apiVersion: 'apps/v1', kind, metadata: { namespace: 'default', name: 'a' } },
      spec: { selector: { matchLabels: labels }, template, ...spec },
    })
    client.patch(wanted, wanted, 'apply')
  })

describe('Pods start', () => {
  const container = (fields) => ({ containers: [{ name: 'c', image: 'nginx', ...fields }] })
  const needsSettings = container({ envFrom: [{ configMapRef: { name: 'settings' } }] })

  test.each([
    [container({ image: 'nginx:no-such-tag' }), /ImagePullBackOff|ErrImagePull/],
    [needsSettings, /configmap "settings" not found/],
    [{ nodeSelector: { disk: 'ssd' } }, /Unschedulable/],
    [container({ image: 'busybox:1.37', command: ['false'] }), /exit code 1/],
    [{ serviceAccountName: 'missing' }, /serviceaccount "missing" not found/],
  ])('names the cause, even if a later step deletes the workload (%#)', (podSpec, cause) => {
    const found = findings(workload('Deployment', podSpec), { steps: { create, remove } })
    expect(found).toEqual(only(/^no fault: the Pods of Deployment default\/a do not start/))
    expect(found[0]).toMatch(cause)
  })

  test('passes if a later step supplies what they need, or if the check is off', () => {
    const supply = ({ apply }) => apply(configMap({ name: 'settings' }))
    const controller = workload('Deployment', needsSettings)
    expect(findings(controller, { steps: { create, supply }, faultTypes: ['crash'] })).toEqual([])
    expect(findings(controller, { health: { podsStart: false }, faultTypes: [] })).toEqual([])
  })

  test('an image that kubefold has no model of is a failure only on request', () => {
    const controller = workload('Deployment', container({ image: 'ghcr.io/acme/db:1.0' }))
    expect(findings(controller, { faultTypes: [] })).toEqual([])
    expect(findings(controller, { faultTypes: [], health: { podsStart: true } })).toEqual(only(/ImagePull/))
  })

  test('does not accuse slow Pods, or those of the user', () => {
    const slow = { initContainers: [{ name: 'wait', image: 'busybox:1.37', command: ['sleep', '300'] }] }
    const broken = ({ run }) => run('kubectl run mine --image=nginx:no-such-tag')
    expect(findings(workload('Deployment', slow), { steps: { create, broken }, faultTypes: [] })).toEqual([])
  })
})

describe('failed writes', () => {
  const faultTypes = ['WriteConflict', 'ServerError', 'ResponseLoss'] as const
  const child = (app, naming: object = { name: 'a' }) =>
    setControllerReference(app, configMap({ namespace: 'default', ...naming }))
  const ignoring = (reasons: string[], write) => {
    try {
      write()
    } catch (error) {
      if (!isApiError(error, ...reasons)) throw error
    }
  }

  test('an error is swallowed', () => {
    const creator = (reasons) => operator((app, { client }) => ignoring(reasons, () => client.create(child(app))))
    expect(findings(creator([]))).toEqual([
      'serverError: ConfigMap default/a is missing, but exists in the fault-free run',
    ])
    expect(findings(creator(['AlreadyExists']))).toEqual([])
  })

  test('AlreadyExists is not handled after a lost response', () => {
    const creator = (reasons) =>
      operator((app, { client }) => {
        if (app.status?.isCreated) return
        ignoring(reasons, () => client.create(child(app)))
        client.status.patch(app, { status: { isCreated: true } })
      })
    const { failures, text } = search(creator(['NotFound']), { faultTypes: ['lostResponse'] })
    expect(failures).toMatchObject([{ plan: { faults: [{ type: 'lostResponse', write: 1 }] } }])
    expect(text).toMatch(
      /gets a timeout, although this write took effect\n.*create ConfigMap default\/a: AlreadyExists/,
    )
    expect(search(creator(['NotFound']), { replay: JSON.stringify(failures[0]?.plan) }).failures).toEqual(failures)
    expect(findings(creator(['AlreadyExists']), { faultTypes })).toEqual([])
  })

  test('a retry with generateName creates a second child', () => {
    const creator = (exists) =>
      operator((app, context) => {
        if (!exists(app, context)) context.client.create(child(app, { generateName: 'a-', labels: { app: 'a' } }))
        context.client.status.patch(app, { status: { isCreated: true } })
      })
    const byStatus = creator((app) => app.status?.isCreated)
    expect(findings(byStatus, { faultTypes: ['lostResponse'] })).toEqual([
      'lostResponse: ConfigMap default/a-* has 2 objects, but 1 in the fault-free run',
    ])
    const byList = creator((_, { apiReader }) => apiReader.list('configmaps', { labelSelector: 'app=a' }).length > 0)
    expect(findings(byList)).toEqual([])
  })

  test('an ignored conflict is a bug unless the change that caused it triggers a reconcile', () => {
    const updater = (fields) =>
      operator(
        (app, { client }) => ignoring(['Conflict'], () => client.status.update({ ...app, status: { ok: 1 } })),
        fields,
      )
    expect(findings(updater(onSpecChange))).toEqual(only(/^conflict: App default\/a: status is not set/))
    const report = search(updater({}), { faultTypes })
    const types = ['conflict', 'serverError', 'lostResponse']
    expect(report.faults).toEqual(types.map((type) => ({ type, points: 1, fired: 1, failed: 0 })))
  })

  test('an ignored conflict is a bug if the controller then records the work as done', () => {
    const labeller = operator((app, { client }) => {
      if (app.status?.isDone) return
      ignoring(['Conflict'], () => client.update({ ...app, metadata: { ...app.metadata, labels: { a: 'b' } } }))
      client.status.patch(app, { status: { isDone: true } })
    })
    expect(findings(labeller, { faultTypes })).toEqual(only(/^conflict: App default\/a: metadata.labels is not set/))
  })
})

test('edge-triggered clean-up is missed during downtime', () => {
  const cleaner = (isOwned) =>
    operator(undefined, {
      reconcile(request, { client, apiReader }) {
        const app = apiReader.get('apps.example.com', request)
        const marker = configMap({ ...request })
        if (app) client.patch(marker, isOwned ? setControllerReference(app, marker) : marker, 'apply')
        else if (!isOwned) client.delete(marker, { ignoreNotFound: true })
      },
    })
  const steps = { create, remove }
  expect(findings(cleaner(false), { steps })).toEqual([
    'downtime: ConfigMap default/a exists, but not in the fault-free run',
  ])
  expect(findings(cleaner(true), { steps })).toEqual([])
})

describe('retained storage', () => {
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
  const store = workload('StatefulSet', {}, { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] })
  const options = { steps: { create, remove }, faultTypes: ['downtime'] } as const

  test('the claims of a StatefulSet and their volumes are compared only on request', () => {
    expect(findings(store, options)).toEqual([])
    expect(findings(store, { ...options, compareRetained: true })).toEqual(
      only(/PersistentVolumeClaim default\/data-a-0/),
    )
  })

  test.each(['Delete', 'Retain'])('so are volumes with the reclaim policy %s', (policy) => {
    const provisioned = {
      ...options,
      cluster: { nodes: 1, addOns: ['local-path-storage'] },
      setup: ({ apply, list, run }) => {
        const [{ provisioner, volumeBindingMode }] = list('storageclasses')
        const metadata = { name: 'mine', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } }
        run('kubectl delete storageclasses --all')
        const fields = { metadata, provisioner, volumeBindingMode, reclaimPolicy: policy }
        apply([CRD, { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', ...fields }])
      },
    }
    const whenDeleted = policy === 'Retain' ? 'Delete' : 'Retain'
    const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: claim }]
    const spec = { volumeClaimTemplates, persistentVolumeClaimRetentionPolicy: { whenDeleted } }
    const controller = workload('StatefulSet', {}, spec)
    expect(findings(controller, provisioned)).toEqual([])
    expect(findings(controller, { ...provisioned, compareRetained: true })).toEqual(only(/PersistentVolume pvc-<uid>/))
  })

  test('a claim that the controller fails to clean up is still reported', () => {
    const cleaner = operator(undefined, {
      name: 'cleaner',
      reconcile(request, { client, apiReader }) {
        const left = apiReader.get('persistentvolumeclaims', 'data-a-0')
        if (left && !apiReader.get('apps.example.com', request)) client.delete(left)
      },
    })
    expect(findings([store, cleaner], options)).toEqual(
      only(/^downtime: PersistentVolumeClaim default\/data-a-0 exists/),
    )
  })
})

describe('setup', () => {
  const setup = ({ apply, advance }) => [apply(CRD), apply(APP), advance('5s'), apply(configMap({ name: 'settings' }))]
  const steps = { remove }

  test('is complete before a controller reconciles', () => {
    const reader = operator((_, { client }) => void client.get('configmaps', 'settings').metadata)
    expect(findings(reader, { setup, steps, faultTypes: ['downtime'] })).toEqual([])
  })

  test('a hot loop that begins when the controller starts is a failure', () => {
    const stamper = operator((app, { client, now }) => void client.status.patch(app, { status: { seen: now } }))
    expect(findings(stamper, { setup, steps })).toEqual(only(/^no fault: controller "operator" never stops writing/))
  })
})
