import { describe, expect, test } from 'vitest'
import { ago, condition, object } from '../../../../tests/diagnosis/observed-objects.ts'
import {
  custom,
  failing,
  findingsOf,
  ingress,
  ownedBy,
  pod,
  READY,
  service,
  workload,
} from '../../../../tests/diagnosis/operated-objects.ts'
import { rootOf } from '../../model/chain.ts'

/** The kind of the object in which each problem's root cause lies. */
const blamedIn = (objects, options?) => findingsOf(objects, options).problems.map((chain) => rootOf(chain).object.kind)
const lacking = (container, message, metadata?) =>
  pod({
    container,
    metadata,
    status: { ready: false, state: { waiting: { reason: 'CreateContainerConfigError', message } } },
  })
const lackingSecret = (name, metadata?) =>
  lacking({ envFrom: [{ secretRef: { name } }] }, `secret "${name}" not found`, metadata)
const POD = lackingSecret('db')
const ABOUT_POD = { words: ['pod/web'] }
const CLUSTER_WIDE = { namespace: undefined }

describe('a missing Secret', () => {
  test.each([
    ['ExternalSecret', 'db-login', { target: { name: 'db' } }, {}],
    ['ExternalSecret', 'db', {}, {}],
    ['SealedSecret', 'sealed', { template: { metadata: { name: 'db' } } }, {}],
    ['Certificate', 'tls', { secretName: 'db' }, {}],
    ['VaultStaticSecret', 'vault', { destination: { name: 'db' } }, {}],
    ['Instance', 'rds', { writeConnectionSecretToRef: { name: 'db', namespace: 'shop' } }, CLUSTER_WIDE],
    ['Copy', 'copy', { target: { kind: 'Secret', name: 'db' } }, {}],
    ['Cluster', 'db', { instances: 1 }, {}],
  ])('leads to the %s %s with %j, as one problem', (kind, name, spec, metadata) => {
    const objects = [POD, custom(kind, name, spec, failing(), metadata)]
    expect([blamedIn(objects), blamedIn(objects, ABOUT_POD)]).toEqual([[kind], [kind]])
  })

  test.each([
    ['ExternalSecret', 'db', { target: { name: 'other' } }, {}],
    ['ExternalSecret', 'other', {}, {}],
    ['ExternalSecret', 'db', {}, { namespace: 'other' }],
    ['Instance', 'rds', { writeConnectionSecretToRef: { name: 'db', namespace: 'other' } }, CLUSTER_WIDE],
    ['SecretStore', 'db', { auth: { secretRef: { name: 'db' } } }, {}],
    ['Backup', 'nightly', { secretName: 'db', target: { name: 'db' } }, {}],
    ['Policy', 'policy', { targetRef: { kind: 'Service', name: 'db' } }, {}],
    ['HelmRelease', 'db', { values: { replicas: 1 } }, {}],
    ['Cluster', 'd', { instances: 1 }, {}],
    ['Policy', 'policy', { targetRef: { kind: 'Secret', name: 'db' } }, {}],
    ['PushSecret', 'db', { selector: { secret: { name: 'db' } } }, {}],
    ['ManagedCertificate', 'db', { domains: ['db.example.com'] }, {}],
    ['Secret', 'db', { forProvider: { region: 'eu-west-1' } }, CLUSTER_WIDE],
    ['InfisicalSecret', 'db', { managedSecretReference: { secretName: 'db', secretNamespace: 'other' } }, {}],
  ])('does not lead to the %s %s with %j', (kind, name, spec, metadata) =>
    expect(blamedIn([POD, custom(kind, name, spec, failing(), metadata)], ABOUT_POD)).toEqual(['Pod']),
  )

  test.each([
    ['is healthy', custom('Cluster', 'db', { instances: 1 }, READY)],
    ['needs it too', custom('Cluster', 'db', { instances: 1, auth: 'db-app' }, failing())],
  ])('does not lead to a namesake that %s', (_, namesake) =>
    expect(blamedIn([lackingSecret('db-app'), namesake], ABOUT_POD)).toEqual(['Pod']),
  )

  test('does not lead to a namesake if a Secret with a similar name exists', () => {
    const similar = object('v1', 'Secret', 'db-apps', 900, {})
    const namesake = custom('Cluster', 'db', { instances: 1 }, failing())
    expect(blamedIn([lackingSecret('db-app'), similar, namesake], ABOUT_POD)).toEqual(['Pod'])
  })

  test('leads to a namesake whose spec repeats its own name', () =>
    expect(blamedIn([POD, custom('Cluster', 'db', { instances: 1, database: 'db' }, failing())], ABOUT_POD)).toEqual([
      'Cluster',
    ]))

  test('leads to its producer although Secrets were not read', () =>
    expect(blamedIn([POD, custom('ExternalSecret', 'db', {}, failing())], { unread: ['secrets'] })).toEqual([
      'ExternalSecret',
    ]))

  test.each([
    [59, []],
    [60, ['not-produced']],
  ])('whose producer has had no status for %i seconds', (age, expected) => {
    const { problems } = findingsOf([POD, custom('SealedSecret', 'db', {}, undefined, { creationTimestamp: ago(age) })])
    expect(problems.map((chain) => rootOf(chain).cause.type)).toEqual(expected)
  })

  test('is no problem while it is being issued', () => {
    const issuing = { conditions: [condition('Ready', 'False', 20, 'Issuing')] }
    expect(blamedIn([POD, custom('Certificate', 'tls', { secretName: 'db' }, issuing)])).toEqual([])
  })

  test.each([
    [1799, []],
    [1800, ['not-produced']],
  ])('whose producer has been pending for %i seconds', (age, expected) => {
    const producer = custom('SealedSecret', 'db', {}, { phase: 'Pending' }, { creationTimestamp: ago(age) })
    expect(findingsOf([POD, producer]).problems.map((chain) => rootOf(chain).cause.type)).toEqual(expected)
  })

  test('for pulling images leads to its producer', () => {
    const image = 'registry.example.com/web:1'
    const message = `failed to pull and unpack image "${image}": failed to resolve reference "${image}": failed to authorize: failed to fetch anonymous token: unexpected status: 401 Unauthorized`
    const user = pod({
      container: { image },
      spec: { imagePullSecrets: [{ name: 'db' }] },
      status: { ready: false, state: { waiting: { reason: 'ErrImagePull', message } } },
    })
    expect(blamedIn([user, custom('ExternalSecret', 'db', {}, failing())], ABOUT_POD)).toEqual(['ExternalSecret'])
  })

  test('of an Ingress leads to its Certificate', () => {
    const routed = [
      pod(),
      service('web', { selector: { app: 'web' } }),
      ingress('web', { tls: [{ secretName: 'db' }] }),
    ]
    expect(blamedIn([...routed, custom('Certificate', 'tls', { secretName: 'db' }, failing())])).toEqual([
      'Certificate',
    ])
  })
})

test('a missing ConfigMap does not lead to an ExternalSecret of that name', () => {
  const user = lacking({ envFrom: [{ configMapRef: { name: 'db' } }] }, 'configmap "db" not found')
  expect(blamedIn([user, custom('ExternalSecret', 'db', { target: { name: 'db' } }, failing())], ABOUT_POD)).toEqual([
    'Pod',
  ])
})

test.each([
  ['token', 'ExternalSecret'],
  ['PASSWORD', 'Pod'],
])('the missing key %s is to be corrected in the %s', (key, kind) => {
  const user = lacking(
    { env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key } } }] },
    `couldn't find key ${key}`,
  )
  const secret = object('v1', 'Secret', 'db', 900, { data: { password: 'YQ==' } })
  expect(blamedIn([user, secret, custom('ExternalSecret', 'db', {}, READY)])).toEqual([kind])
})

test.each([
  ['Cluster', { instances: 1 }, 'Cluster'],
  ['Certificate', { secretName: 'tls' }, 'Ingress'],
])('a missing Service, beside a failing %s of nearly that name', (kind, spec, blamed) =>
  expect(
    blamedIn([ingress('orders-ui'), custom(kind, 'orders', spec, failing())], { words: ['ingress/shop'] }),
  ).toEqual([blamed]),
)

test.each(['targetRef', 'target'])('a missing Service does not lead to a policy that has it as its %s', (field) => {
  const policy = custom('Policy', 'retries', { [field]: { kind: 'Service', name: 'orders' } }, READY)
  expect(blamedIn([ingress('orders'), policy])).toEqual(['Ingress'])
})

describe('a failing custom resource', () => {
  const ABOUT_IT = { words: ['externalsecret/db'] }

  test.each([
    [{ secretStoreRef: { name: 'vault' } }, 'SecretStore', {}],
    [{ secretStoreRef: { name: 'vault', kind: 'ClusterSecretStore' } }, 'ClusterSecretStore', CLUSTER_WIDE],
    [{ sourceRef: { name: 'vault', kind: 'Source', namespace: 'other' } }, 'Source', { namespace: 'other' }],
    [{ vaultAuthRef: 'vault' }, 'VaultAuth', {}],
  ])('with %j leads to its %s, as one problem', (spec, kind, metadata) => {
    const objects = [
      POD,
      custom('ExternalSecret', 'db', spec, failing()),
      custom(kind, 'vault', {}, failing(), metadata),
    ]
    expect([blamedIn(objects), blamedIn(objects, ABOUT_POD)]).toEqual([[kind], [kind]])
  })

  test.each([
    [{ secretStoreRef: { name: 'vault' } }, READY],
    [{ secretStoreRef: { name: 'vault', kind: 'ClusterSecretStore' } }, failing()],
    [{ issuerRef: { name: 'vault' } }, failing()],
    [{ dependsOn: [{ name: 'vault' }] }, failing()],
    [{ key: 'vault' }, failing()],
  ])('with %j does not lead to a SecretStore with %j', (spec, status) =>
    expect(
      blamedIn([custom('ExternalSecret', 'db', spec, failing()), custom('SecretStore', 'vault', {}, status)], ABOUT_IT),
    ).toEqual(['ExternalSecret']),
  )

  test.each([
    ['ClusterSecretStore', [{ resource: 'clustersecretstores.example.com', name: 'vault' }]],
    ['SecretStore', []],
  ])('asks for its %s only if a namespace cannot have it', (kind, expected) => {
    const secret = custom('ExternalSecret', 'db', { secretStoreRef: { kind, name: 'vault' } }, failing())
    expect(findingsOf([secret]).unread).toEqual(expected)
  })

  test('leads to the one that it depends on, and a cycle ends', () => {
    const depending = (name, other) => custom('Kustomization', name, { dependsOn: [{ name: other }] }, failing())
    expect(blamedIn([depending('apps', 'base'), depending('base', 'apps')])).toEqual(['Kustomization'])
  })

  test('leads through what it owns to the innermost explanation', () => {
    const certificate = custom('Certificate', 'tls', { secretName: 'db' }, failing())
    const order = custom('Order', 'tls-1', {}, { state: 'pending' }, ownedBy(certificate))
    const reason = "Waiting for HTTP-01 challenge propagation: wrong status code '404', expected '200'"
    const challenge = custom('Challenge', 'tls-1-1', {}, { state: 'pending', reason }, ownedBy(order))
    const { problems } = findingsOf([POD, certificate, order, challenge])
    expect(problems.map(rootOf)).toMatchObject([{ object: { kind: 'Challenge' }, cause: { message: reason } }])
  })

  const cluster = custom('Cluster', 'db', {}, failing())

  test.each([
    [{ clusterRef: { name: 'db' } }, failing(), ['Backup', 'Cluster']],
    [{ cluster: { name: 'db' } }, failing(), ['Backup', 'Cluster']],
    [{ cluster: { name: 'db' } }, { phase: 'Pending', message: 'in the queue' }, ['Cluster']],
  ])('is not explained by a dependent that uses it with %j, and has the status %j', (spec, status, expected) =>
    expect(blamedIn([cluster, custom('Backup', 'one', spec, status, ownedBy(cluster))]).toSorted()).toEqual(expected),
  )

  test.each([
    [1000, 'Pod'],
    [9000, 'Cluster'],
  ])('that owns a Pod that failed %i seconds ago has its root cause in the %s', (age, kind) => {
    const status = { ready: false, state: { terminated: { exitCode: 1, reason: 'Error' } } }
    const run = pod({ age, spec: { restartPolicy: 'Never' }, status, metadata: ownedBy(cluster) })
    const failed = { ...run, status: { ...run.status, phase: 'Failed' } }
    expect(blamedIn([cluster, failed], { words: ['cluster/db'] })).toEqual([kind])
  })
})

describe('a workload of a custom resource', () => {
  const rollout = (status) => custom('Rollout', 'web', { replicas: 1 }, status)
  const set = workload('ReplicaSet', {}, { replicas: 1 }, ownedBy(rollout({})))
  const broken = [set, lackingSecret('web-login', ownedBy(set))]

  test.each([
    ['is failing', [rollout(failing())], []],
    ['is failing, and named', [rollout(failing())], ['rollout/web']],
    ['reports nothing, and is named', [rollout({})], ['rollout/web']],
    ['was not read', [], []],
    ['was not read, and the Pod is named', [], ['pod/web']],
  ])('is one problem that names the owner once, if that %s', (_, owner, words) => {
    const { problems } = findingsOf([...owner, ...broken], { words })
    expect(problems.map((chain) => rootOf(chain).cause.type)).toEqual(['referenced-object-missing'])
    expect(problems[0].flatMap(({ cause }) => cause.owner ?? [])).toEqual([{ kind: 'Rollout', name: 'web' }])
  })

  test('that was not read in full leaves the failure of its owner as the problem', () =>
    expect(blamedIn([rollout(failing()), set], { words: ['rollout/web'], unread: ['pods'] })).toEqual(['Rollout']))

  test('has to be read before the custom resource is called healthy', () =>
    expect(findingsOf([rollout(READY)], { words: ['rollout/web'], unread: ['pods'] }).unread).toContainEqual({
      resource: 'pods',
      namespace: 'shop',
    }))

  test.each([
    [failing(), ['Rollout']],
    [READY, []],
  ])('without replicas leads to an owner with %j', (status, expected) => {
    const empty = workload('Deployment', { replicas: 0 }, {}, ownedBy(rollout({})))
    expect(blamedIn([rollout(status), empty], { words: ['deployment/web'] })).toEqual(expected)
  })

  test('that waits for a Secret of its own operator is one problem', () => {
    const cluster = custom('Cluster', 'db', { writeConnectionSecretToRef: { name: 'db' } }, failing())
    expect(blamedIn([cluster, lackingSecret('db', ownedBy(cluster))])).toEqual(['Cluster'])
  })

  test.each([
    ['Succeeded', [], 0],
    ['Succeeded', ['pod/web'], 1],
    ['Failed', [], 1],
  ])('that has failed, in a workflow that has %s, asked about with %j', (phase, words, count) => {
    const workflow = custom('Workflow', 'build', {}, { phase })
    const status = { ready: false, state: { terminated: { exitCode: 1, reason: 'Error' } } }
    const step = pod({ spec: { restartPolicy: 'Never' }, status, metadata: ownedBy(workflow) })
    expect(blamedIn([workflow, { ...step, status: { ...step.status, phase: 'Failed' } }], { words })).toHaveLength(
      count,
    )
  })
})
