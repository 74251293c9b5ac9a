/** A change renders only what it reaches, and reports the same as if everything were rendered. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { gitopsRepository, IMAGE_EDIT } from '../bench/gitops-repository.ts'
import { expectSameWithOutlines, type Files, outlinedIn } from './outlined-change.ts'
import { argoApplication, editedFiles, fluxKustomization, histories, LAYOUTS, RUNS, SEED } from './repositories.ts'

const object = (apiVersion, kind, name, rest = '', namespace = 'default') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}, namespace: ${namespace}}\n${rest}\n`

const configMap = (name, data, namespace?) => object('v1', 'ConfigMap', name, `data: {${data}}`, namespace)

const pod = (name, more = '') =>
  object('v1', 'Pod', name, `spec: {containers: [{name: main, image: 'registry.example.com/web:1', ${more}}]}`)

const kustomization = (folder, text) => ({
  [`${folder}/kustomization.yaml`]: 'resources: [all.yaml]\n',
  [`${folder}/all.yaml`]: text,
})

const chart = (name, template, values = '') => ({
  [`${name}/Chart.yaml`]: `{apiVersion: v2, name: ${name}, version: 1.0.0}`,
  [`${name}/templates/all.yaml`]: template,
  [`${name}/values.yaml`]: values,
})

const widgetCrd = (type) => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.acme.io}
spec:
  group: acme.io
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {size: {type: ${type}}}}}
`

const widget = (size) => object('acme.io/v1', 'Widget', 'one', `size: ${size}`)

function expectOutlined(before: Files, edits: Files, outlined: readonly string[], options = {}) {
  const after = { ...before, ...edits }
  expect(outlinedIn(before, after)).toEqual(outlined)
  return expectSame(before, edits, options)
}

const SECRET_VALUE = 'correct-horse-4711'

const secret = (value) => object('v1', 'Secret', 'db', `stringData: {key: "${value}"}`)

function expectSame(before: Files, edits: Files, options: { static?: boolean } = {}) {
  const after = { ...before, ...edits }
  return expectSameWithOutlines(before, after, options)
}

describe('with Flux', () => {
  const FILES = gitopsRepository({ applications: 4, environments: 2, unusedHelpers: 2 })
  const FIRST = 'clusters/env-0'
  const SECOND = 'clusters/env-1'
  const replaced = (file, from, to) => ({ [file]: FILES[file].replace(from, to) })
  const RELEASE = 'releases/env-0/service-1.yaml'

  test.each([
    ['a file that nothing reads', { 'README.md': 'new' }, [FIRST, SECOND]],
    ['one overlay', replaced(IMAGE_EDIT.file, IMAGE_EDIT.from, 'newTag: next'), [SECOND]],
    ['the values of one release', replaced(RELEASE, 'replicas: 2', 'replicas: -1'), [SECOND]],
    [
      'the list of Kustomizations',
      { [`${SECOND}/service-0.yaml`]: undefined },
      ['apps/service-0/overlays/env-1', FIRST],
    ],
    ['a shared base', replaced('apps/service-0/base/service.yaml', '80', '81'), []],
    ['a shared chart', { 'charts/shop/templates/new.yaml': configMap('new', '') }, []],
    ['what the source leaves out', { '.sourceignore': 'apps/service-0/base\n' }, []],
    ['a value that another chart may read', replaced(RELEASE, 'replicas: 2', 'unknown: 2'), []],
  ])('a change to %s', (_, edits, outlined) => void expectOutlined(FILES, edits, outlined))

  const substitutes = 'postBuild: {substituteFrom: [{kind: ConfigMap, name: tenant-settings, optional: true}]}'
  const TENANTS = {
    ...FILES,
    [`${FIRST}/tenants.yaml`]: fluxKustomization('tenants', 'tenants', substitutes),
    ...kustomization('tenants', fluxKustomization('tenant', `\${COLOR:=green}`)),
    ...kustomization('blue', pod('blue')),
    ...kustomization('green', pod('green')),
  }

  test.each([
    ['tenant-settings', ''],
    ['settings', 'namePrefix: tenant-'],
  ])('a path that depends on the ConfigMap %s of another Kustomization is followed', (name, prefix) => {
    const before = {
      ...TENANTS,
      [`${FIRST}/settings.yaml`]: fluxKustomization('settings', 'settings', prefix),
      ...kustomization('settings', configMap(name, 'COLOR: blue', 'flux-system')),
    }
    const report = expectOutlined(before, { 'blue/all.yaml': pod('dark-blue') }, [SECOND, 'green'])
    expect(report.applications[0]).toMatchObject({ environment: `new/${FIRST}`, path: 'new/blue' })
  })

  test('the ConfigMap of another cluster does not decide a path', () => {
    const settings = { [`${SECOND}/settings.yaml`]: configMap('tenant-settings', 'COLOR: blue', 'flux-system') }
    const report = expectSame({ ...TENANTS, ...settings }, { 'green/all.yaml': pod('dark-green') })
    expect(report.applications[0]).toMatchObject({ environment: `new/${FIRST}`, path: 'new/green' })
  })

  test('a chart may compute the API version of a Flux object', () => {
    const template = fluxKustomization('web', 'web').replace('/v1', '/{{ .Values.version }}')
    const before = { ...chart('root', template, 'version: v1'), ...kustomization('web', pod('web')) }
    expectSame(before, kustomization('web', pod('other')))
  })

  test('removing the last definition of a dependency reaches the clusters that wait for it', () => {
    const before = {
      ...FILES,
      [`${FIRST}/web.yaml`]: fluxKustomization('web', 'web', 'dependsOn: [{name: database}]'),
      [`${SECOND}/database.yaml`]: fluxKustomization('database', 'web'),
      ...kustomization('web', configMap('web', '')),
    }
    expect(expectSame(before, { [`${SECOND}/database.yaml`]: undefined }).exit).toBe(1)
  })

  const fluxNamespace = (version) =>
    `{apiVersion: v1, kind: Namespace, metadata: {name: flux-system, labels: {app.kubernetes.io/part-of: flux, app.kubernetes.io/version: ${version}}}}`
  const fluxUrl = (version) => `https://github.com/fluxcd/flux2/releases/download/${version}/install.yaml`

  test.each([
    ['an object', (version) => kustomization('install', fluxNamespace(version))],
    ['a URL', (version) => ({ 'install/kustomization.yaml': `resources: ['${fluxUrl(version)}']` })],
  ])('a new version of Flux in %s reaches the variables of every cluster', (_, installation) => {
    const before = {
      [`${FIRST}/web.yaml`]: fluxKustomization('web', 'web', 'postBuild: {substitute: {A: b}}'),
      ...kustomization('web', configMap('web', `mode: 'is-\${UNSET}'`)),
      ...installation('v2.7.0'),
    }
    expect(expectSame(before, installation('v2.9.0')).exit).toBe(1)
  })

  const releaseWith = (template, values = 'replicas: 3') => ({
    ...chart('vault', template),
    'releases/env-1/service-1.yaml': FILES['releases/env-1/service-1.yaml']
      .replace('charts/shop', 'vault')
      .replace('replicas: 3', values),
  })

  const withPostRenderer = (files) => {
    const patch = `[{op: add, path: /stringData/b, value: ${SECRET_VALUE}}]`
    const field = `  postRenderers: [{kustomize: {patches: [{target: {name: db}, patch: '${patch}'}]}}]\n`
    const file = 'releases/env-1/service-1.yaml'
    return { ...files, [file]: files[file].replace(/^ {2}values:/m, `${field}$&`) }
  }

  test.each([
    ['a kustomization', kustomization('other', secret(SECRET_VALUE))],
    [
      'the file of a generator',
      {
        'other/kustomization.yaml': 'secretGenerator: [{name: db, envs: [db.env]}]',
        'other/db.env': `key=${SECRET_VALUE}`,
      },
    ],
    ['the values of a release', releaseWith(secret('{{ .Values.word }}'), `word: ${SECRET_VALUE}`)],
    ['a template', releaseWith(secret(SECRET_VALUE))],
    ['a file of a chart', { ...releaseWith(secret('{{ .Files.Get `key` }}')), 'vault/key': SECRET_VALUE }],
    [
      'a named template',
      {
        ...releaseWith('{{ include "db" . }}'),
        'vault/templates/_db.tpl': `{{ define "db" }}\n${secret(SECRET_VALUE)}{{ end }}`,
      },
    ],
    [
      'a named template outside a helper file',
      {
        ...releaseWith('{{ include "db" . }}'),
        'vault/templates/db.yaml': `{{- define "db" }}\n${secret(SECRET_VALUE)}{{ end }}`,
      },
    ],
    [
      'a template that includes another',
      {
        ...releaseWith(`# {{ include "vault/templates/other.yaml" . | sha256sum }}\n${secret(SECRET_VALUE)}`),
        'vault/templates/other.yaml': configMap('other', ''),
      },
    ],
    [
      'a template that computes its kind',
      releaseWith(
        object('v1', '{{ print "Sec" "ret" }}', 'db', 'data: {key: {{ b64enc .Values.word }} }'),
        `word: ${SECRET_VALUE}`,
      ),
    ],
    ['a post-renderer', withPostRenderer(releaseWith(secret('other-value')))],
    ['a chart that nothing deploys', chart('vault', secret('{{ .Values.word }}'), `word: ${SECRET_VALUE}`)],
    ['a manifest in a value', releaseWith('{{ .Values.extra }}', `extra: ${JSON.stringify(secret(SECRET_VALUE))}`)],
  ])('a secret in %s is masked in other environments', (origin, files) => {
    const outlined = origin === 'a chart that nothing deploys' ? [SECOND, 'vault'] : [SECOND]
    const edits = replaced(IMAGE_EDIT.file, 'images:', `labels: [{pairs: {word: ${SECRET_VALUE}}}]\nimages:`)
    const text = JSON.stringify(expectOutlined({ ...FILES, ...files }, edits, outlined, { static: false }))
    expect(text).toContain('"isSecret":true')
    expect(text).not.toContain('correct-horse')
  })

  test('Flux does not take over a build of discovery that used a plugin', () => {
    const overlay = 'apps/service-0/overlays/env-0'
    const edits = {
      ...replaced(IMAGE_EDIT.file, 'images:', 'generators: [ksops.yaml]\nimages:'),
      [`${overlay}/ksops.yaml`]: object('viaduct.ai/v1', 'ksops', 'secrets', 'files: [db.yaml]'),
      [`${overlay}/db.yaml`]: object('v1', 'Secret', 'db', 'sops: {version: 3.9.0}'),
    }
    expect(JSON.stringify(expectOutlined(FILES, edits, [SECOND]).findings)).toContain('plugin')
  })
})

describe('with Argo CD', () => {
  const project = (forbidden) =>
    object(
      'argoproj.io/v1alpha1',
      'AppProject',
      'default',
      `spec: {sourceRepos: ['*'], destinations: [{name: '*', namespace: '*'}], namespaceResourceBlacklist: [{group: '', kind: ${forbidden}}]}`,
      'argocd',
    )
  const FILES = {
    'argocd/one/app.yaml': argoApplication('one', 'staging', 'path: one'),
    'argocd/two/app.yaml': argoApplication('two', 'staging', 'path: two'),
    'argocd/three/app.yaml': argoApplication('three', 'production', 'path: three'),
    ...kustomization('one', configMap('settings', 'mode: fast')),
    ...kustomization('two', pod('two', 'env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}]')),
    ...kustomization('three', pod('three')),
    ...kustomization('projects', project('Service')),
  }

  test('a change reaches the other entry points of its cluster', () => {
    expect(expectOutlined(FILES, { 'one/all.yaml': configMap('settings', 'a: b') }, ['production']).exit).toBe(1)
  })

  test('renaming the file of an Application does not make its old error new', () => {
    const files = { ...chart('web', pod('web')), 'web/values.schema.json': '{"required": ["absent"]}' }
    const application = argoApplication('web', 'staging', 'path: web')
    const before = { ...files, 'argocd/old.yaml': application }
    const report = expectSameWithOutlines(before, { ...files, 'argocd/new.yaml': application }, { renderAll: true })
    expect(report).toMatchObject({ exit: 0, accepted: [{ file: 'new/argocd/new.yaml' }] })
  })

  test('a change to a project reaches every cluster', () => {
    expect(expectOutlined(FILES, { 'projects/all.yaml': project('Pod') }, []).exit).toBe(1)
  })

  test('a chart may get an integer that is too large for JSON', () => {
    const source = `path: web, helm: {parameters: [{name: id, value: '9007199254740993'}]}`
    const before = {
      ...FILES,
      'argocd/web/app.yaml': argoApplication('web', 'production', source),
      ...chart('web', configMap('web', `id: '{{ .Values.id }}'`)),
    }
    expect(expectSame(before, chart('web', configMap('Web', `id: '{{ .Values.id }}'`))).exit).toBe(1)
  })

  test('the values file with the settings of Argo CD reaches every cluster', () => {
    const installation = (kind) =>
      chart('argo-cd', configMap('server', ''), `configs: {cm: {resource.exclusions: '[{kinds: [${kind}]}]'}}`)
    const before = {
      ...FILES,
      'argocd/self/app.yaml': argoApplication('self', 'management', 'path: argo-cd'),
      ...installation('Service'),
    }
    expect(JSON.stringify(expectSame(before, installation('Pod')))).toContain('excluded-resource')
  })

  test('a plugin in another cluster may replace a placeholder', () => {
    const plugin = `plugin.yaml: '{kind: ConfigManagementPlugin, spec: {discover: {fileName: all.yaml}}}'`
    const before = { ...FILES, 'three/all.yaml': configMap('plugin', plugin) }
    expect(expectSame(before, { 'two/all.yaml': pod('two', `imagePullPolicy: '<path:a#b>'`) }).exit).not.toBe(1)
  })

  test('removing a Namespace reaches the Applications that would have to create it', () => {
    const namespace = (name) => `{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}`
    const before = {
      ...FILES,
      'argocd/three/app.yaml': FILES['argocd/three/app.yaml']
        .replace('namespace: default', 'namespace: shop')
        .replace('automated:', 'syncOptions: [CreateNamespace=true], automated:'),
      ...kustomization('namespaces', namespace('shop')),
    }
    expect(expectSame(before, kustomization('namespaces', namespace('other'))).exit).toBe(1)
  })

  test('a values file of an app-of-apps chart reaches only its environment', () => {
    const source = `path: web, helm: {valuesObject: {mode: '{{ .Values.mode }}'}}`
    const before = {
      ...chart('root', argoApplication('web', 'in-cluster', source)),
      'root/values-staging.yaml': 'mode: fast',
      'root/values-production.yaml': 'mode: fast',
      ...chart('web', configMap('web', `mode: '{{ .Values.mode }}'`)),
    }
    expectOutlined(before, { 'root/values-staging.yaml': 'mode: slow' }, ['production'])
  })
})

describe('without environments', () => {
  const FILES = {
    ...chart('operator', widgetCrd('integer')),
    ...chart('widget', widget(1)),
    ...chart('settings', configMap('shared-settings', 'mode: fast')),
    ...chart('web', pod('web', 'env: [{name: A, valueFrom: {configMapKeyRef: {name: shared-settings, key: mode}}}]')),
    ...kustomization('alone', pod('alone')),
  }

  test.each([
    ['stays in its application', kustomization('alone', pod('Alone')), ['operator', 'settings', 'web', 'widget']],
    ['to a resource needs its CRD', chart('widget', widget('large')), ['alone', 'settings', 'web']],
    ['to a CRD reaches its resources', chart('operator', widgetCrd('string')), ['alone', 'settings', 'web']],
    ['to a ConfigMap reaches its users', chart('settings', configMap('shared-settings', 'a: b')), []],
    ['to plain manifests may need any object', { 'plain/pod.yaml': pod('Plain') }, []],
  ])('a change %s', (_, edits, outlined) => {
    const confirmed = { ...FILES, 'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [.]' }
    expect(expectOutlined(confirmed, edits, outlined).exit).toBe(1)
  })

  test.each([
    ['a key in upper case', 'Resources: [../extra]', {}, kustomization('extra', pod('Extra'))],
    [
      'a transformer',
      'resources: [../extra]\ntransformers: [plugin.yaml]',
      {
        'top/plugin.yaml': object('builtin', 'PatchTransformer', 'patch', 'path: patch.txt'),
        'top/patch.txt': pod('extra'),
      },
      { 'top/patch.txt': pod('extra', 'imagePullPolicy: Sometimes') },
    ],
  ])('a file that is read through %s is an input', (_, text, files, edits) => {
    const before = { 'top/kustomization.yaml': text, ...kustomization('extra', pod('extra')), ...files }
    const { applications } = expectOutlined(before, edits, [])
    expect(applications).toContainEqual(expect.objectContaining({ path: 'new/top', outcome: 'failed' }))
  })

  test('a second kustomization file is an input', () => {
    expect(expectSame(FILES, { 'alone/kustomization.yml': 'resources: []' }).exit).toBe(1)
  })

  test('another application may allow the traffic that cluster.existing denies', () => {
    const policy = (name, rules) =>
      object('networking.k8s.io/v1', 'NetworkPolicy', name, `spec: {podSelector: {}, ${rules}}`, 'shop')
    const application = (environment) =>
      [
        pod('web', environment),
        pod('api', 'ports: [{containerPort: 80}]').replace('{name: api,', '{name: api, labels: {app: api},'),
        object('v1', 'Service', 'api', 'spec: {selector: {app: api}, ports: [{port: 80}]}'),
      ]
        .join('---\n')
        .replaceAll('namespace: default', 'namespace: shop')
    const before = {
      'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\ncluster: {existing: [.cluster/deny.yaml]}\n',
      '.cluster/deny.yaml': policy('deny', 'ingress: []'),
      ...kustomization('policies', policy('allow', 'ingress: [{}]')),
      ...kustomization('shop', application('')),
    }
    expectSame(before, kustomization('shop', application(`env: [{name: API_URL, value: 'http://api:80'}]`)))
  })

  test('an old error elsewhere is listed as accepted with renderAll, and otherwise the report says that it is partial', () => {
    const before = { ...FILES, ...chart('broken', '{{ end }}') }
    const after = { ...before, ...kustomization('alone', pod('alone', 'tty: true')) }
    expect(expectSame(before, after)).toMatchObject({ accepted: [], notRendered: 5 })
    expect(expectSameWithOutlines(before, after, { renderAll: true }).accepted).toMatchObject([{ rule: 'helm-render' }])
  })

  test('a change beside a kustomization that never built is inconclusive', () => {
    const before = { ...kustomization('web', pod('web')), 'web/kustomization.yaml': 'resources: [all.yaml' }
    expect(expectOutlined(before, { 'web/all.yaml': pod('other') }, []).exit).toBe(4)
  })

  const schema = (type) => JSON.stringify({ type: 'object', properties: { size: { type } } })

  test.each([
    ['existing: [.cluster/crd.yaml]', '.cluster/crd.yaml', widgetCrd],
    ['crds: [.cluster/crd.yaml]', '.cluster/crd.yaml', widgetCrd],
    [`crds: ['.cluster/{{.ResourceKind}}.json']`, '.cluster/widget.json', schema],
  ])('a change to cluster.%s reaches everything', (setting, file, textFor) => {
    const files = {
      'kubefold.yaml': `apiVersion: kubefold/v1\nkind: Config\ncluster: {${setting}}\n`,
      ...chart('widget', widget(1)),
    }
    const before = { ...files, [file]: textFor('integer') }
    expect(expectSame(before, { [file]: textFor('string') }).exit).toBe(1)
  })
})

test('random changes give the same report with and without outlines', {
  timeout: 60_000 + RUNS * 30_000,
}, () => {
  let hasOutlined = false
  const property = fc.property(histories, ({ layout, initial, steps }) => {
    const withEdit = (files, edit) => ({ ...files, ...editedFiles(LAYOUTS[layout], edit, files[edit[0]]) })
    const edited = (files, edits) => edits.reduce(withEdit, files)
    const valid = Object.fromEntries(Object.entries(LAYOUTS[layout]).map(([path, [text]]) => [path, text]))
    // Nothing is outlined if the Config differs.
    const withoutConfig = (files) => ({ ...files, 'kubefold.yaml': undefined })
    let before = withoutConfig(edited(valid, initial))
    for (const step of steps) {
      const after = withoutConfig(edited(before, step))
      expectSameWithOutlines(before, after)
      hasOutlined ||= outlinedIn(before, after).length > 0
      before = after
    }
  })
  fc.assert(property, { seed: SEED, numRuns: RUNS * 3 })
  expect(hasOutlined).toBe(true)
})
