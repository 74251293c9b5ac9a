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
  return expectSameWithOutlines(before, after, options)
}

describe('with Flux', () => {
  const FILES = gitopsRepository({ applications: 4, environments: 2 })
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

  test('a path that depends on a ConfigMap of another Kustomization is followed', () => {
    const substitutes = 'postBuild: {substituteFrom: [{kind: ConfigMap, name: tenant-settings, optional: true}]}'
    const before = {
      ...FILES,
      [`${FIRST}/settings.yaml`]: fluxKustomization('settings', 'settings'),
      [`${FIRST}/tenants.yaml`]: fluxKustomization('tenants', 'tenants', substitutes),
      ...kustomization('settings', configMap('tenant-settings', 'COLOR: blue', 'flux-system')),
      ...kustomization('tenants', fluxKustomization('tenant', `\${COLOR:=green}`)),
      ...kustomization('blue', configMap('blue', '')),
      ...kustomization('green', configMap('green', '')),
    }
    const report = expectOutlined(before, { 'blue/all.yaml': configMap('blue', 'a: b') }, [SECOND, 'green'])
    expect(report.applications[0]).toMatchObject({ environment: `new/${FIRST}`, path: 'new/blue' })
  })

  test.each([
    ['a kustomization', kustomization('other', object('v1', 'Secret', 'db', 'stringData: {key: correct-horse-4711}'))],
    [
      'the values of a release that is not rendered',
      {
        'charts/shop/templates/db.yaml': object('v1', 'Secret', 'db', 'stringData: {key: "{{ .Values.word }}"}'),
        ...replaced('releases/env-1/service-1.yaml', 'replicas: 3', 'word: correct-horse-4711'),
      },
    ],
  ])('a secret in %s is masked', (_, files) => {
    const edits = replaced(IMAGE_EDIT.file, 'images:', 'labels: [{pairs: {word: correct-horse-4711}}]\nimages:')
    const text = JSON.stringify(expectOutlined({ ...FILES, ...files }, edits, [SECOND], { static: false }))
    expect(text).toContain('"isSecret":true')
    expect(text).not.toContain('correct-horse')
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

  test('a change to a project reaches every cluster', () => {
    expect(expectOutlined(FILES, { 'projects/all.yaml': project('Pod') }, []).exit).toBe(1)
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
  ])('a change %s', (_, edits, outlined) => expect(expectOutlined(FILES, edits, outlined).exit).toBe(1))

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
    expect(expectSameWithOutlines(before, { ...files, [file]: textFor('string') }).exit).toBe(1)
  })
})

test('random changes give the same report with and without outlines', { timeout: 60_000 + RUNS * 30_000 }, () => {
  let outlinedChanges = 0
  const property = fc.property(histories, ({ layout, initial, steps }) => {
    const withEdit = (files, edit) => ({ ...files, ...editedFiles(layout, edit, files[edit[0]]) })
    const edited = (files, edits) => edits.reduce(withEdit, files)
    const valid = Object.fromEntries(Object.entries(LAYOUTS[layout]).map(([path, [text]]) => [path, text]))
    // Nothing is outlined if the Config differs.
    const withoutConfig = (files) => ({ ...files, 'kubefold.yaml': undefined })
    let before = withoutConfig(edited(valid, initial))
    for (const step of steps) {
      const after = withoutConfig(edited(before, step))
      expectSameWithOutlines(before, after)
      if (outlinedIn(before, after).length > 0) outlinedChanges++
      before = after
    }
  })
  fc.assert(property, { seed: SEED, numRuns: RUNS * 3 })
  expect(outlinedChanges).toBeGreaterThan(0)
})
