import { describe, expect, test } from 'vitest'
import { check } from '../../../library/check.ts'
import { configMap, deployment, findingsOf, layoutOf, load, type Repository } from './fixtures.ts'

const WEB = { 'deploy/web.yaml': deployment('web') }

const reasonsOf = (repository: Repository) => load({ ...WEB, ...repository }).skipped.map(({ reason }) => reason)

const validated = (files: Repository, paths?: string[]) => check({ files, ...(paths && { paths }) }, { static: true })

/** The repository is confirmed, so that discovery alone decides what is an error. */
const CONFIRMED = { 'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [.]' }

const errorsOf = (files: Repository, paths?: string[]) =>
  validated({ ...CONFIRMED, ...files }, paths).findings.flatMap(({ severity, message }) =>
    severity === 'error' ? message : [],
  )

describe('test data', () => {
  test.each([
    'pkg/testdata',
    'e2e/testdata2',
    'spec/fixtures',
    'src/__fixtures__',
    'a/test-data',
    'src/test/resources',
  ])('%s is skipped and counted, unless it is named', (folder) => {
    const repository = { [`${folder}/a.yaml`]: configMap('a') }
    expect(reasonsOf(repository)).toEqual(['test data'])
    expect(layoutOf(load(repository, { paths: [folder] }))).toEqual({ [folder]: ['ConfigMap/a'] })
  })

  test('includes charts and kustomizations', () => {
    const files = { 'testdata/a/Chart.yaml': 'name: [', 'testdata/b/kustomization.yaml': 'resources: [missing.yaml]' }
    expect(reasonsOf(files)).toEqual(['test data', 'test data'])
  })

  test('a folder named test is test data only with test code, and not among environments', () => {
    const manifest = { 'envs/test/a.yaml': configMap('a'), 'envs/test/deploy.sh': '' }
    const code = { ...manifest, 'envs/test/e2e/a_test.go': '' }
    expect(reasonsOf(manifest)).toEqual([])
    expect(reasonsOf(code)).toEqual(['test data'])
    expect(reasonsOf({ ...code, 'envs/prod/a.yaml': configMap('b') })).toEqual([])
  })

  test('a Check among it is found', () => {
    const files = { 'testdata/check.yaml': 'apiVersion: kubefold/v1\nkind: Check\nmetadata: {name: a}\n' }
    expect(load(files).checkFiles).toHaveLength(1)
  })
})

describe('patches', () => {
  const fragment = (name: string) =>
    `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {replicas: 3}}`

  test.each([
    [
      'below a kustomization',
      { 'deploy/kustomization.yaml': 'resources: [web.yaml]', 'deploy/a/b.yaml': fragment('x') },
    ],
    ['of an object that is complete elsewhere', { 'scale/up.yaml': fragment('web') }],
    ['with a directive', { 'a/b.yaml': `${configMap('a')}$patch: delete` }],
  ])('a patch %s is skipped', (_, repository) => expect(reasonsOf(repository)).toEqual(['a patch']))

  test.each([
    ['without other evidence', fragment('other')],
    ['that only lacks its selector', deployment('web').replace(/ {2}selector.*\n/, '')],
  ])('an incomplete workload %s is an error', (_, text) => {
    expect(errorsOf({ ...WEB, 'prod/web.yaml': text }).join()).toContain('spec.selector: Required value')
  })
})

describe('templates', () => {
  test('an indented statement with a comment makes a template', () => {
    const text = deployment('a').replace('      - name', '      {{ $a := .A }} # used below\n      - name')
    expect(reasonsOf({ 'pkg/a.yaml': text })).toEqual(['a template of another tool'])
  })

  test('a template in the data of a ConfigMap does not hide a syntax error', () => {
    const text = `${configMap('a', '')}  alert: |\n    {{ if .A }}\n b: c\n`
    expect(findingsOf(load({ 'a.yaml': text })).join()).toContain('error invalid YAML')
  })

  test('a profile for istioctl is skipped', () => {
    const profile = 'apiVersion: install.istio.io/v1alpha1\nkind: IstioOperator\nspec: {}'
    expect(reasonsOf({ 'profile.yaml': profile })).toEqual(['a profile for istioctl'])
  })

  test('a folder named Kustomization is an ordinary folder', () => {
    expect(layoutOf(load({ 'a/Kustomization/b.yaml': configMap('b') }))).toEqual({ 'a/Kustomization': ['ConfigMap/b'] })
  })
})

describe('placeholders', () => {
  const withImage = (image: string) => ({ 'web.yaml': deployment('web', JSON.stringify(image)) })

  test.each([
    'controller:latest',
    'testing-operator',
    'IMAGE_NAME',
    'ko://example.com/cmd/web',
    '<image>',
    'nginx:<tag>',
    'gcr.io/PROJECT_ID/web:1',
    '__IMAGE__',
  ])('the image %s is an assumption', (image) => {
    const { exit, assumptions } = validated(withImage(image))
    expect({ exit, assumptions }).toMatchObject({ exit: 0, assumptions: [{ subject: image }] })
  })

  test.each(['ngnix', 'NGINX', 'nginx:LATEST', 'redis:nope', 'frontend', 'nginx:<no value>'])(
    'the image %s is an error',
    (image) => expect(errorsOf(withImage(image))).toEqual([expect.stringContaining('cannot pull')]),
  )

  test.each(['__NAME__', 'a-<your name>', 'a-((NAME))', '...a name...'])(
    'the name %s is an error only in a named file',
    (name) => {
      const files = { 'a.yaml': configMap(JSON.stringify(name)) }
      expect(validated(files, ['.'])).toMatchObject({ exit: 0, assumptions: [{ subject: name }] })
      expect(errorsOf(files, ['a.yaml']).join()).toContain('metadata.name: Invalid value')
    },
  )

  test('a mistake beside a placeholder is still found', () => {
    expect(errorsOf({ 'a.yaml': configMap('__NAME__', '{a: 1}') }, ['.']).join()).toContain('cannot unmarshal number')
  })
})

describe('a discovered chart', () => {
  const chart = (template: string, values: string, more = {}) => ({
    ...WEB,
    'web/Chart.yaml': '{apiVersion: v2, name: web, version: 1.0.0}',
    'web/values.yaml': values,
    'web/templates/a.yaml': template,
    ...more,
  })
  const image = deployment('a', '"{{ .Values.repository }}:1"')
  const volume = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: a}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], nfs: {path: /, server: "{{ .Values.nfsServer }}"}}}`

  test.each([
    ['a required value', chart(configMap('{{ required "set it" .Values.a }} '), ''), 4],
    ['a blank image', chart(image, 'repository: ""'), 1],
    ['a blank required field', chart(volume, 'nfsServer: ""'), 1],
    ['a value of another file', chart(configMap('{{ .Values.a.b }} '), '', { 'web/values-prod.yaml': 'a: {b: c}' }), 1],
  ])('with %s is a gap, unless it is named', (_, files, exitIfNamed) => {
    const { exit, findings } = validated(files, ['.'])
    expect(exit).toBe(0)
    expect(findings).toContainEqual(expect.objectContaining({ message: expect.stringContaining('needs values') }))
    expect(validated(files, ['web']).exit).toBe(exitIfNamed)
  })

  test('with a misspelt key is an error', () => {
    const files = chart(image.replace('repository', 'repositry'), 'repository: nginx')
    expect(errorsOf(files, ['.']).join()).toContain('cannot pull ":1"')
  })
})

test.each([
  [{ 'a/helmfile.yaml.gotmpl': '' }, 'helmfile --file a/helmfile.yaml.gotmpl template'],
  [{ 'helmfile.d/a.yaml': '' }, 'helmfile --file helmfile.d template'],
  [{ 'a b.jsonnet': '' }, "jsonnet 'a b.jsonnet'"],
  [
    { 'environments/a/main.jsonnet': '', 'jsonnetfile.json': '{}' },
    'tk show --dangerous-allow-redirect environments/a',
  ],
  [{ 'a/b.cue': '' }, 'cue export ./a --out yaml'],
])('the input of another tool is a gap with the command to pipe: %j', (files, command) => {
  const pipeline = `${command} | kubefold check -`
  expect(load({ ...WEB, ...files }).findings).toMatchObject([{ gap: { remedy: `run ${pipeline}` } }])
  expect(() => validated(files, ['.'])).toThrow(pipeline)
})

describe('a no-break space', () => {
  test.each([
    ['after a key', configMap('a').replace(': v1', ':\u00a0v1'), '1:12'],
    ['in the indentation', `${configMap('a', '')}\u00a0\u00a0a: b\n`, '5:1'],
    ['after one in a block scalar', `${configMap('a', '')}  a: |\n    x\n    \u00a0y\n  b:\u00a0c\n`, '8:5'],
  ])('%s is the only error', (_, text, place) => {
    expect(findingsOf(load({ 'a.yaml': text }))).toEqual([expect.stringMatching(`^a.yaml:${place} error .*U\\+00A0`)])
  })

  test('in a value is text', () => {
    expect(findingsOf(load({ 'a.yaml': `${configMap('a', '')}  a: |\n    Note:\u00a0x\n` }))).toEqual([])
  })
})
