import { describe, expect, test } from 'vitest'
import { readConfig } from '../../config/read.ts'
import { newestGitOpsKinds } from '../../knowledge/gitops-schemas.ts'
import { bundledKinds } from '../../knowledge/operator-schemas.ts'
import { crdsServing, objectsToInstall, schemaSourceFinder } from '../../load/crds/sources.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { REMOTE_ROOT } from '../../model/files/remote-source.ts'
import { checkApplication } from '../../plain-check/application.ts'
import { checkSources } from '../../run.ts'
import '../../../parts/index.ts'

const object = (apiVersion, kind, spec, metadata = {}) =>
  JSON.stringify({ apiVersion, kind, metadata: { name: 'one', ...metadata }, spec })

const queue = (spec, version = 'v1', kind = 'Queue') => object(`shop.example.com/${version}`, kind, spec)

const version = (name, properties, storage = true) => ({
  ...{ name, served: true, storage },
  schema: { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } } },
})

const SHARDS = { shards: { type: 'integer', maximum: 9 } }

const crd = (spec = {}) =>
  object(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    {
      ...{ group: 'shop.example.com', scope: 'Namespaced', names: { kind: 'Queue', plural: 'queues' } },
      versions: [version('v1', SHARDS)],
      ...spec,
    },
    { name: 'queues.shop.example.com' },
  )

const built = (folder, text) => ({
  [`${folder}/kustomization.yaml`]: 'resources: [all.yaml]',
  [`${folder}/all.yaml`]: text,
})

function check(contents, { cluster, locate, isStatic = true, paths = ['repo'] } = {}) {
  const { config } = readConfig({ cluster })
  const options = { paths, config, isStatic, seed: 1, timeout: 60_000, lints: { all: false }, page: '' }
  const report = checkSources({ ...memoryFiles(contents), locate }, options)
  const findings = [...report.findings, ...report.applications.flatMap((one) => one.findings)]
  return {
    findings,
    lines: findings.map(({ severity, message, fix }) => `${severity}: ${message}${fix ? ` | ${fix}` : ''}`),
    objects: report.applications.flatMap((one) => one.objects).filter((one) => !one.object.startsWith('Custom')),
    assumptions: report.applications.flatMap((one) => one.assumptions).map(({ message }) => message),
  }
}

const checkOne = (text, options) => check({ 'repo/one.yaml': text }, options)

describe('a CRD of another application', () => {
  const beside = (text, definition = crd(), options = {}) =>
    check({ ...built('repo/crd', definition), ...built('repo/app', text) }, options)

  test('rejects unknown fields and invalid values', () => {
    expect(beside(queue({ shardz: 3 })).lines).toEqual(['error: unknown field "spec.shardz" | Did you mean "shards"?'])
    expect(beside(queue({ shards: 10 })).lines).toEqual([expect.stringMatching(/^error: spec.shards: .* equal to 9/)])
  })

  test('validates a resource without making it ready', () => {
    const { lines, objects, assumptions } = beside(queue({ shards: 3 }), crd(), { isStatic: false })
    expect([lines, assumptions]).toEqual([[], []])
    expect(objects.map(({ verdict, isValidated }) => [verdict, isValidated])).toEqual([['unjudged', undefined]])
  })

  test('finds a misspelt kind, an unknown version and a duplicate', () => {
    expect(beside(queue({}, 'v1', 'Queeu')).lines).toEqual([expect.stringMatching(/^error: .* Did you mean "Queue"/)])
    expect(beside(queue({}, 'v2')).lines).toEqual([expect.stringMatching(/^error: .* has no version "v2" of Queue/)])
    const twice = { 'crds/queue.yaml': crd(), 'repo/app.yaml': `${queue({})}\n---\n${queue({ shards: 1 })}` }
    expect(check(twice, { cluster: { crds: ['crds'] } }).findings.map(({ rule }) => rule)).toEqual(['duplicate-object'])
  })

  test('is used without its conversion webhook', () => {
    const webhook = { conversionReviewVersions: ['v1'], clientConfig: { service: { name: 'hook', namespace: 'shop' } } }
    const definition = crd({
      versions: [version('v1', SHARDS), version('v1beta1', { size: { type: 'integer' } }, false)],
      conversion: { strategy: 'Webhook', webhook },
    })
    const { lines, objects } = beside(queue({ size: 3 }, 'v1beta1'), definition)
    expect([lines, objects.map(({ verdict }) => verdict)]).toEqual([[], ['valid']])
  })

  test('the nearest copy decides, and only warns if another accepts the resource', () => {
    const copies = {
      ...built('repo/a/crd', crd({ versions: [version('v1', { size: { type: 'integer' } })] })),
      ...built('repo/b/crd', crd()),
    }
    const severities = (spec) =>
      check({ ...copies, ...built('repo/b/app', queue(spec)) }).findings.map((one) => one.severity)
    expect([{ shards: 1 }, { size: 1 }, { other: 1 }].map(severities)).toEqual([[], ['warning'], ['error']])
  })

  test('is not used if it is invalid', () => {
    const { objects } = beside(queue({ shardz: 3 }), crd({ scope: 'Everywhere' }))
    expect(objects.map(({ isValidated }) => isValidated)).toEqual([false])
  })

  test('is shared only within its environment, and is not installed', () => {
    const [definition, resource] = readManifests(`${crd()}\n---\n${queue({})}`, 'all.yaml').manifests
    const applications = ['prod', 'test', undefined].map((environment) => ({ environment, manifests: [resource] }))
    const all = [{ environment: 'prod', manifests: [definition] }, ...applications]
    const sourcesOf = schemaSourceFinder(all, [], { definitions: [], catalog: new Map() }, bundledKinds)
    expect(applications.map((one) => crdsServing(sourcesOf(one), resource).length)).toEqual([1, 0, 1])
    expect(objectsToInstall([definition], [resource], sourcesOf(applications[0]))).toEqual([])
  })
})

describe('cluster.crds', () => {
  const TEMPLATE = '{{.Group}}/{{.ResourceKind}}_{{.ResourceAPIVersion}}.json'
  const SCHEMA = JSON.stringify({
    type: 'object',
    properties: { spec: { type: 'object', properties: SHARDS, required: ['shards'], additionalProperties: false } },
  })

  test.each(['crds', 'existing'])('cluster.%s takes a folder of CRDs', (field) => {
    const contents = { 'crds/queue.yaml': crd(), 'repo/one.yaml': queue({ shardz: 3 }) }
    expect(check(contents, { cluster: { [field]: ['crds'] } }).lines).toEqual([
      expect.stringMatching(/^error: .*shardz/),
    ])
  })

  test('takes a local catalog, and reports a file that is not a schema', () => {
    const linesWith = (schema) =>
      check(
        { 'schemas/shop.example.com/queue_v1.json': schema, 'repo/one.yaml': queue({ shardz: 3 }) },
        { cluster: { crds: [`schemas/${TEMPLATE}`] } },
      ).lines
    expect(linesWith(SCHEMA)).toEqual([
      expect.stringMatching(/^error: unknown field "spec.shardz".* Did you mean "shards"/),
    ])
    expect(linesWith('<html>')).toEqual([expect.stringMatching(/^warning: .* is not the JSON Schema of an object/)])
  })

  test('a remote catalog comes before the bundled schemas, which cover what it lacks', () => {
    const cluster = { crds: [`https://catalog.example/${TEMPLATE}`] }
    const path = `${REMOTE_ROOT}/queue.json`
    const locate = ({ url }) =>
      url === 'https://catalog.example/shop.example.com/queue_v1.json'
        ? { state: 'present', path }
        : { state: 'not-found', message: '404' }
    const text = `${queue({ shards: 10 })}\n---\n${object('cert-manager.io/v1', 'Issuer', { selfSigend: {} })}`
    expect(check({ [path]: SCHEMA, 'repo/one.yaml': text }, { cluster, locate }).lines).toEqual([
      expect.stringMatching(/^error: spec.shards: /),
      expect.stringMatching(/^warning: .* Did you mean "selfSigned"/),
    ])
    expect(checkOne(queue({}), { cluster }).findings.map(({ gap }) => gap?.remedy)).toEqual(['add --fetch'])
  })

  test('a kind cannot change the path of the catalog', () => {
    const asked = []
    const locate = ({ url }) => asked.push(url) && { state: 'not-fetched' }
    checkOne(queue({}, 'v1', 'Queue/../../other'), {
      cluster: { crds: [`https://catalog.example/${TEMPLATE}`] },
      locate,
    })
    expect(asked).toEqual([])
  })

  test.each([
    ['s/{{.Kind}}.json', 'has an unknown variable'],
    ['s/{{.Group}}.json', 'is the same for every kind'],
    ['https://{{.Group}}/{{.ResourceKind}}.json', 'has a variable in its host name'],
    ['missing/{{.ResourceKind}}.json', '"missing" does not exist'],
  ])('rejects %s', (location, message) => {
    const { findings } = readConfig({ cluster: { crds: [location] } }, 'kubefold.yaml', { exists: () => false })
    expect(findings[0].message).toContain(message)
  })
})

describe('bundled schemas', () => {
  const certificate = (spec, type = ['cert-manager.io/v1', 'Certificate'], metadata = {}) =>
    checkOne(object(...type, { secretName: 'tls', issuerRef: { name: 'ca' }, ...spec }, metadata))

  test.each([
    ['helm.toolkit.fluxcd.io/v2', 'HelmRelease'],
    ['source.toolkit.fluxcd.io/v1', 'OCIRepository'],
    ['argoproj.io/v1alpha1', 'ApplicationSet'],
    ['monitoring.coreos.com/v1', 'Prometheus'],
    ['external-secrets.io/v1', 'ExternalSecret'],
    ['networking.istio.io/v1', 'VirtualService'],
    ['keda.sh/v1alpha1', 'ScaledObject'],
    ['autoscaling.k8s.io/v1', 'VerticalPodAutoscaler'],
  ])('cover %s %s', (apiVersion, kind) => {
    const found = [...newestGitOpsKinds(), ...bundledKinds()].find(
      (one) => `${one.group}/${one.version}` === apiVersion && one.kind === kind,
    )
    expect(Object.keys(found.schema().properties.spec.properties).length).toBeGreaterThan(2)
  })

  test('accept the fields of embedded structs, and fields that the CRD defaults', () => {
    const monitor = { selector: {}, endpoints: [{ port: 'web', tlsConfig: { insecureSkipVerify: true } }] }
    const store = { provider: { vault: { server: 'https://vault', auth: { kubernetes: { role: 'reader' } } } } }
    const text = `${object('monitoring.coreos.com/v1', 'ServiceMonitor', monitor)}\n---\n${object('external-secrets.io/v1', 'SecretStore', store)}`
    const { lines, objects } = checkOne(text)
    expect([lines, objects.map(({ verdict }) => verdict)]).toEqual([[], ['valid', 'valid']])
  })

  test('accept the kinds that the Flux Operator adds to an Alert', () => {
    const spec = { providerRef: { name: 'chat' }, eventSources: [{ kind: 'FluxInstance', name: '*' }] }
    expect(checkOne(object('notification.toolkit.fluxcd.io/v1beta3', 'Alert', spec)).lines).toEqual([])
  })

  test('warn about what a newer operator may allow', () => {
    expect(certificate({ dnsName: ['a'] }).lines).toEqual([
      expect.stringMatching(
        /^warning: unknown field "spec.dnsName", .*cert-manager 6\.0\.0\) \| Did you mean "dnsNames"/,
      ),
    ])
    expect(certificate({ privateKey: { algorithm: 'ML-DSA' } }).lines).toEqual([
      expect.stringMatching(/^warning: .*"RSA"/),
    ])
    expect(certificate({}, ['cert-manager.io/v2', 'Certificate']).lines).toEqual([
      expect.stringMatching(/^warning: .*"v2"/),
    ])
    expect(certificate({}, ['cert-manger.io/v1', 'Certificate']).lines).toEqual([
      expect.stringMatching(/^warning: .* Did you mean apiVersion: cert-manager.io\/v1/),
    ])
  })

  test('reject wrong types, missing fields, invalid metadata and misspelt kinds', () => {
    expect(certificate({ dnsNames: 'a' }).lines).toEqual([
      expect.stringMatching(/^error: spec.dnsNames: .* type array/),
    ])
    expect(certificate({ secretName: undefined }).lines).toEqual(['error: spec.secretName: Required value'])
    expect(certificate({}, undefined, { name: 'Web_TLS' }).lines).toEqual([
      expect.stringMatching(/^error: metadata.name/),
    ])
    expect(certificate({}, ['cert-manager.io/v1', 'Certficate']).lines).toEqual([
      expect.stringMatching(/^error: .* Did you mean "Certificate"/),
    ])
  })

  test.each([
    ['argoproj.io/v1alpha1', 'Rollout'],
    ['generators.external-secrets.io/v1alpha1', 'OCIAccessToken'],
  ])('leave %s %s unvalidated', (apiVersion, kind) => {
    const { lines, objects, assumptions } = checkOne(object(apiVersion, kind, {}))
    expect([lines, objects[0].isValidated]).toEqual([[], false])
    expect(assumptions).toEqual([expect.stringContaining('cluster.crds')])
  })
})

test.each([
  ['argoproj.io/v1alpha1', 'Application', {}, 'warning'],
  ['argoproj.io/v1alpha1', 'Application', { syncPolicy: { syncOptions: ['ServerSideApply=true'] } }, 'error'],
  ['helm.toolkit.fluxcd.io/v2', 'HelmRelease', { install: { serverSideApply: false } }, 'warning'],
  ['helm.toolkit.fluxcd.io/v2', 'HelmRelease', { install: { serverSideApply: true } }, 'error'],
  ['kustomize.toolkit.fluxcd.io/v1', 'Kustomization', {}, 'error'],
])('an unknown field that %s %s %j deploys: %s', (apiVersion, kind, spec, severity) => {
  const [deployedBy] = readManifests(object(apiVersion, kind, spec), 'deployer.yaml').manifests
  const { manifests } = readManifests(`${crd()}\n---\n${queue({ shardz: 3 })}`, 'all.yaml')
  const { findings } = checkApplication(
    { name: 'app', type: 'manifests', path: '.', manifests, findings: [], assumptions: [], deployedBy },
    { environment: { config: DEFAULT_CONFIG, existing: [] }, seed: 1, isStatic: true },
  )
  expect(findings.map((one) => [one.severity, one.fix])).toEqual([[severity, 'Did you mean "shards"?']])
})
