import { describe, expect, test } from 'vitest'
import { check } from '../../library/check.ts'
import { configMap, deployment } from '../load/discovery/fixtures.ts'
import { selectEnvironment } from '../load/environments.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { checkApplications } from './applications.ts'
import '../../parts/index.ts'

const application = (name, environment, ...documents) => ({
  ...{ name, environment, type: 'helm', path: name, findings: [], assumptions: [] },
  manifests: readManifests(documents.join('\n---\n'), `${name}.yaml`).manifests,
})

const web = (container) => deployment('web', 'registry.example.com/web:1', container)
const usesKey = (kind, name, key) => web(`env: [{name: A, valueFrom: {${kind}KeyRef: {name: ${name}, key: ${key}}}}]`)

function resultOf(applications, isStatic = true) {
  const environment = { config: DEFAULT_CONFIG, existing: [] }
  const [{ findings, assumptions, objects }] = checkApplications(applications, {
    environment,
    seed: 1,
    isStatic,
    lints: [{ all: false }],
  })
  return {
    findings: findings.map(({ severity, message, fix }) => `${severity}: ${message} ${fix}`),
    assumed: assumptions.filter(({ topic }) => topic === 'objects').map(({ subject }) => subject),
    objects: objects.map(({ object, verdict }) => `${object} ${verdict}`),
  }
}

describe('the applications of an environment', () => {
  const settings = (environment) => application('settings', environment, configMap('settings', '{color: red}'))

  test('share a ConfigMap, which is not counted twice', () => {
    const result = resultOf(
      [application('web', 'prod', usesKey('configMap', 'settings', 'color')), settings('prod')],
      false,
    )
    expect(result).toEqual({ findings: [], assumed: [], objects: ['Deployment default/web ready'] })
  })

  test.each([
    ['a missing key', 'settings', 'colour', 'prod', /^error: .*no key "colour"/],
    ['a misspelt name', 'setings', 'color', 'prod', /^error: .*Did you mean "settings"/],
    ['a ConfigMap of another environment', 'settings', 'color', 'staging', /^error: .*is not in the input/],
  ])('report %s', (_, name, key, environment, expected) => {
    const flags = application('flags', 'prod', configMap('flags', '{}'))
    const web = application('web', 'prod', usesKey('configMap', name, key))
    const { findings } = resultOf([web, flags, settings(environment)])
    expect(findings).toEqual([expect.stringMatching(expected)])
  })

  test('get only a warning if an unrendered release may create the ConfigMap', () => {
    const [deployedBy] = readManifests(
      '{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: db}}',
      'db.yaml',
    ).manifests
    const gap = { severity: 'note', place: deployedBy.place, message: '', gap: { reason: '', remedy: '' } }
    const release = { ...application('db', 'prod'), deployedBy, findings: [gap] }
    const { findings } = resultOf([application('web', 'prod', usesKey('configMap', 'db', 'host')), release])
    expect(findings).toEqual([expect.stringMatching(/^warning: .*ConfigMap default\/db is not in the input/)])
  })

  test('are subject to the Pod Security level of their namespace', () => {
    const namespace =
      '{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}'
    const pod =
      '{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop}, spec: {hostNetwork: true, containers: [{name: a, image: nginx}]}}'
    const { findings } = resultOf([application('web', 'prod', pod), application('base', 'prod', namespace)])
    expect(findings).toEqual([expect.stringMatching(/^error: .*violates PodSecurity/)])
  })
})

describe('the Secret of an ExternalSecret', () => {
  const secrets = (spec) =>
    application(
      'secrets',
      'prod',
      `{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: database}, spec: ${spec}}`,
    )
  const findingsOf = (name, key, spec) =>
    resultOf([application('web', 'prod', usesKey('secret', name, key)), secrets(spec)]).findings
  const LISTED = '{data: [{secretKey: password, remoteRef: {key: db}}]}'

  test.each([
    ['a listed key', 'password', LISTED],
    ['any extracted key', 'other', '{dataFrom: [{extract: {key: db}}]}'],
    ['any key if it is merged into another Secret', 'other', '{target: {creationPolicy: Merge}, data: []}'],
  ])('has %s', (_, key, spec) => expect(findingsOf('database', key, spec)).toEqual([]))

  test('has only the keys of its template', () => {
    const spec = '{target: {template: {data: {url: x}}}, dataFrom: [{extract: {key: db}}]}'
    expect(findingsOf('database', 'password', spec)).toEqual([expect.stringMatching(/^error: .*no key "password"/)])
  })

  test('is suggested for a similar name', () => {
    expect(findingsOf('databse', 'password', LISTED)).toEqual([
      expect.stringMatching(/^error: .*Did you mean "database"/),
    ])
  })
})

test('an environment is selected by its name or by the end of it', () => {
  const applications = ['eu/prod', 'us/prod', 'eu/staging'].map((name) => application('web', name))
  const select = (name) => () => selectEnvironment(memoryFiles({}), applications, name)
  expect([select('staging')(), select('./us/prod/')()]).toEqual(['eu/staging', 'us/prod'])
  expect(select('prod')).toThrow('ambiguous. Use one of eu/prod, us/prod')
  expect(select('stagin')).toThrow('Did you mean "staging"?')
})

describe('no error comes from', () => {
  const chart = (name, template) => ({
    [`${name}/Chart.yaml`]: `{apiVersion: v2, name: ${name}, version: 1.0.0}`,
    [`${name}/templates/all.yaml`]: template,
  })
  const CRD = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.example.com},
    spec: {group: example.com, scope: Namespaced, names: {kind: Queue, plural: queues},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`

  test.each([
    [
      'listing sources that share a ConfigMap',
      {
        ...chart('common', configMap('env', '{a: b}')),
        ...chart('web', usesKey('configMap', 'env', 'a')),
        'kubefold.yaml': 'sources: [{chart: common}, {chart: web}]',
      },
    ],
    [
      'adding only CRDs to cluster.existing',
      {
        'crds/queue.yaml': CRD,
        'app/web.yaml': usesKey('secret', 'db', 'a'),
        'kubefold.yaml': 'cluster: {existing: [crds]}',
      },
    ],
    ['a ConfigMap that Istio creates', { 'web.yaml': usesKey('configMap', 'istio-ca-root-cert', 'root-cert.pem') }],
    [
      'a token for a ServiceAccount that is made elsewhere',
      {
        'web.yaml': web(''),
        'token.yaml':
          '{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {name: t, annotations: {kubernetes.io/service-account.name: ci}}}',
      },
    ],
  ])('%s', (_, files) => {
    const { outcome, findings } = check({ files })
    expect([outcome, findings.filter(({ severity }) => severity === 'error')]).toEqual(['passed', []])
  })
})

describe('a Secret that an environment lacks', () => {
  const secret = (name) => `{apiVersion: v1, kind: Secret, metadata: {name: ${name}}, stringData: {key: a}}`
  const user = (name) => application(name, 'prod', usesKey('secret', name, 'key').replaceAll('web', `uses-${name}`))
  const declared = ['mail-auth', 'b', 'c', 'd'].flatMap((name) => [
    user(name),
    application(`${name}-secret`, 'prod', secret(name)),
  ])

  test('is a warning if the environment declares its other Secrets', () => {
    const { findings } = resultOf([user('mail-auth-token'), ...declared])
    expect(findings).toEqual([
      expect.stringMatching(/^warning: .*mail-auth-token is not in the input Did you mean "mail-auth"/),
    ])
  })

  test.each([
    ['it declares few', [user('token'), ...declared.slice(0, 2)]],
    ['it belongs to a family', [user('signon-web'), user('signon-api'), user('signon-admin'), ...declared]],
  ])('is only an assumption if %s', (_, applications) => {
    expect(resultOf(applications)).toMatchObject({ findings: [], assumed: [expect.stringMatching(/^Secret /)] })
  })
})

test.each([
  ['', ['unlisted-file']],
  ['# - extra.yaml', []],
])('a manifest beside a deployed kustomization with the comment "%s"', (comment, rules) => {
  const files = {
    'clusters/prod/apps.yaml': `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: apps, namespace: flux-system},
      spec: {interval: 1m, prune: true, path: ./apps, targetNamespace: default, sourceRef: {kind: GitRepository, name: flux-system}}}`,
    'apps/kustomization.yaml': `resources:\n- listed.yaml\n${comment}`,
    'apps/listed.yaml': configMap('listed'),
    'apps/extra.yaml': configMap('extra'),
  }
  expect(check({ files }, { static: true }).findings.map(({ rule }) => rule)).toEqual(rules)
})

test('a HelmRelease that has only values is an unused patch', () => {
  const patch =
    '{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: web}, spec: {values: {a: 1}}}'
  const { outcome, skipped } = check({ files: { 'a/00.yaml': patch, 'b/app.yaml': configMap('a') } }, { static: true })
  expect([outcome, skipped]).toEqual([
    'passed',
    [
      {
        file: 'a/00.yaml',
        reason: 'a patch',
        remedy: 'nothing applies it; list it under "patches" in a kustomization',
      },
    ],
  ])
})
