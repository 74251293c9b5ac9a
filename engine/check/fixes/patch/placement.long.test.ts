/** Which files a change goes to, and when it goes to none. */
import { describe, expect, test } from 'vitest'
import '../../../parts/index.ts'
import { configMap, deployment } from '../../load/discovery/fixtures.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { BUDGET, PROBE, patchOf, REPLICAS, set, textsOf } from './fixtures.ts'
import { patchFor } from './patch-for.ts'

const WEB = deployment('web')

/** The changed files, or why there are none. */
const outcomeOf = (patch) => (patch.type === 'files' ? patch.files.map(({ path }) => path) : patch.reason)

test.each([
  [{ 'web.yaml': WEB, 'a.yaml': configMap('a'), 'README.md': '' }, 'web-pdb.yaml'],
  [{ 'deploy.yml': WEB, 'a.yaml': configMap('a') }, 'pdb.yml'],
  [{ 'web.yaml': WEB, 'web-pdb.yaml': configMap('a') }, 'web-pdb-2.yaml'],
  [{ 'web.yaml': WEB, 'a.yaml': `${configMap('a')}---\n${configMap('b')}` }, 'web.yaml'],
  [{ 'web.yaml': WEB }, 'web.yaml'],
])('among plain files, a new object goes to the right one: %#', (repository, path) => {
  expect(outcomeOf(patchOf(repository, [BUDGET]))).toEqual([path])
})

test('a new file begins like its neighbour, and has its line breaks', () => {
  const repository = { 'web.yaml': `---\n${WEB}`.replaceAll('\n', '\r\n'), 'a.yaml': configMap('a') }
  expect(textsOf(patchOf(repository, [BUDGET]))['web-pdb.yaml']).toMatch(/^---\r\napiVersion: policy\/v1\r\n/)
})

test('a change to the present value edits nothing', () => {
  expect(outcomeOf(patchOf({ 'web.yaml': WEB }, [set('spec.replicas', 1)]))).toEqual([])
})

describe('a source that is given directly', () => {
  const patched = (source, { written = WEB, deployed = written, change = REPLICAS, tree = {} } = {}) => {
    const { manifests } = readManifests(deployed, 'web.yaml')
    const files = { ...memoryFiles(written ? { 'web.yaml': written } : {}, '/repo'), ...tree }
    return outcomeOf(patchFor(files, { manifests, ...source }, [change(manifests[0])]))
  }
  const VARIABLE = ['$', '{MORE}'].join('')

  test.each([
    ['a chart generates', { type: 'helm' }, {}],
    ['outside the checked paths', { checkedPaths: ['other'] }, {}],
    ['outside the checked paths', {}, { tree: { refusal: () => 'it is a link' } }],
    ['is not a file', {}, { written: '', deployed: WEB }],
    ['is generated', {}, { written: configMap('a'), deployed: WEB }],
    ['is generated', {}, { written: `\n${WEB}`, deployed: WEB }],
    ['spec.replicas of Deployment default/web is set by', {}, { deployed: WEB.replace('replicas: 1', 'replicas: 2') }],
    [
      'has a variable',
      {},
      { written: WEB.replace('replicas: 1', `strategy: ${VARIABLE}`), change: set('spec.strategy.type', 'Recreate') },
    ],
    [
      'has a variable',
      {},
      { written: WEB.replace('replicas: 1', `strategy: ["$(A)"]`), change: set('spec.strategy', {}) },
    ],
    ['lacks the prefix or suffix', {}, { deployed: deployment('shop'), change: BUDGET }],
  ])('is not edited: %s', (words, source, input) => expect(patched(source, input)).toContain(words))

  const deployer = (spec) => ({
    deployedBy: readManifests(
      JSON.stringify({ apiVersion: 'a/v1', kind: 'Deployer', metadata: { name: 'a' }, spec }),
      'a.json',
    ).manifests[0],
  })
  const overriding = (name, patch = 'replicas: 1') => ({ patches: [{ target: { name }, patch }] })
  const OVERRIDDEN = expect.stringContaining('may override spec.replicas')

  test.each([
    [overriding('web'), OVERRIDDEN],
    [overriding('w.*'), OVERRIDDEN],
    [{ sources: [{ kustomize: overriding('web') }] }, OVERRIDDEN],
    [overriding('api'), ['web.yaml']],
    [overriding('web', 'minReadySeconds: 1'), ['web.yaml']],
  ])('with the deployer %j, the outcome is %j', (spec, outcome) => expect(patched(deployer(spec))).toEqual(outcome))
})

describe('an overlay of a base that is not checked', () => {
  const KUSTOMIZATION = 'prod/kustomization.yaml'
  const NEW_PATCH = 'prod/web-deployment-patch.yaml'
  const overlay = (fields, more = {}) => ({
    'base/kustomization.yaml': 'resources: [web.yaml]\n',
    'base/web.yaml': WEB,
    [KUSTOMIZATION]: `resources: [../base]\n${fields}`,
    ...more,
  })
  const patchFile = (text, target = '') => overlay(`patches: [{path: p.yaml, ${target}}]\n`, { 'prod/p.yaml': text })
  const mergePatch = (name, spec) =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {${spec}}\n`
  const TARGET = 'target: {kind: Deployment}'
  const textsFor = (repository, ...changes) => textsOf(patchOf(repository, changes, ['prod']))
  const TYPE = set('spec.strategy.type', 'RollingUpdate')

  test.each([
    ['a patch of the object gets the field', patchFile(mergePatch('web', 'paused: false')), PROBE, ['prod/p.yaml']],
    [
      'one with a target and another name does not',
      patchFile(mergePatch('any', 'paused: false'), TARGET),
      PROBE,
      [NEW_PATCH, KUSTOMIZATION],
    ],
    ['unless it sets the field', patchFile(mergePatch('any', 'replicas: 2'), TARGET), REPLICAS, ['prod/p.yaml']],
    [
      'a JSON patch above the field gets it',
      patchFile('- {op: add, path: /spec/strategy, value: {type: Recreate}}\n', TARGET),
      TYPE,
      ['prod/p.yaml'],
    ],
    [
      'one of another field does not',
      patchFile('- {op: add, path: /spec/strat, value: 1}\n', TARGET),
      TYPE,
      [NEW_PATCH, KUSTOMIZATION],
    ],
    [
      'an entry of replicas is not for other fields',
      overlay('replicas: [{name: web, count: 1}]\n'),
      PROBE,
      [NEW_PATCH, KUSTOMIZATION],
    ],
  ])('%s', (_title, repository, change, paths) => {
    expect(Object.keys(textsFor(repository, change))).toEqual(paths)
  })

  test('a field of the base is removed with null', () => {
    expect(textsFor(overlay(''), set('spec.replicas', undefined))[NEW_PATCH]).toMatch(/spec:\n {2}replicas: null\n$/)
  })

  test('a patch names the namespace only if the base has it', () => {
    const inShop = { 'base/web.yaml': WEB.replace('  name: web', '  name: web\n  namespace: shop') }
    expect(textsFor(overlay('', inShop), PROBE)[NEW_PATCH]).toContain('namespace: shop')
    expect(textsFor(overlay('', inShop), BUDGET)['prod/web-pdb.yaml']).toContain('namespace: shop')
    expect(textsFor(overlay('namespace: shop\n'), PROBE)[NEW_PATCH]).not.toContain('namespace')
  })

  test('a JSON patch for a later container replaces and removes too', () => {
    const repository = overlay('', { 'base/web.yaml': `${WEB}      - {name: proxy, image: envoy, tty: true}\n` })
    const operationFor = (value) => textsFor(repository, set('spec.template.spec.containers[1].tty', value))[NEW_PATCH]
    expect(operationFor(false)).toBe('- op: replace\n  path: /spec/template/spec/containers/1/tty\n  value: false\n')
    expect(operationFor(undefined)).toBe('- op: remove\n  path: /spec/template/spec/containers/1/tty\n')
  })

  test.each([
    'labels: [{pairs: {env: prod}, includeSelectors: true}]',
    'labels: [{pairs: {env: prod}}]',
    'commonAnnotations: {env: prod}',
  ])('a new object does not repeat what the overlay adds with %s', (fields) => {
    expect(textsFor(overlay(`${fields}\n`), BUDGET)['prod/web-pdb.yaml']).not.toContain('env')
  })

  test('a new object that the overlay would change is not offered', () => {
    const patch =
      'patches: [{target: {kind: PodDisruptionBudget}, patch: "- {op: replace, path: /spec/maxUnavailable, value: 0}"}]\n'
    expect(patchOf(overlay(patch), [BUDGET], ['prod']).type).toBe('rendered')
  })

  test('once the base is checked, a new object joins a file that has several', () => {
    const repository = overlay('', { 'base/web.yaml': `${WEB}---\n${configMap('a')}` })
    expect(outcomeOf(patchOf(repository, [BUDGET], ['prod'], ['.']))).toEqual(['base/web.yaml'])
  })
})
