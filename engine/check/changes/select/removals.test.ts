import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { application, fluxKustomization, loadError, manifest, pair, UNBUILT, UNFETCHED } from '../fixtures.ts'
import { stillRunning, withoutFalseRemovals } from './removals.ts'

const apps = fluxKustomization('apps')
const root = fluxKustomization('root')
const child = pair(application('apps', ['x'], { deployedBy: apps }), undefined, 'prod')
const parent = (after, fields = {}, environment = 'prod') =>
  pair(application('cluster', [apps, 'y'], fields), after, environment)
const cluster = (fields = {}, objects = ['y']) => application('cluster', objects, fields)
const errorIn = (file: string, rule = 'invalid-yaml') =>
  pair(undefined, cluster({ findings: [loadError(rule, { place: { file } })] }))
const WITHOUT_KIND = [manifest('Secret a', { kind: undefined })]

test.each([
  ['its parent builds', false, [parent(cluster())]],
  ['its parent does not build', true, [parent(cluster(UNBUILT))]],
  ['its parent lacks the same remote base as before', false, [parent(cluster(UNFETCHED), UNFETCHED)]],
  ['its parent lacks something else than before', true, [parent(cluster(UNBUILT), UNFETCHED)]],
  ['an unrelated folder does not build', false, [pair(cluster(), cluster(UNBUILT))]],
  [
    'only the parent in another cluster does not build',
    false,
    [parent(cluster(UNBUILT), {}, 'test'), parent(cluster())],
  ],
  [
    'its grandparent does not build',
    true,
    [parent(undefined, { deployedBy: root }), pair(cluster({}, [root]), cluster(UNBUILT))],
  ],
  [
    'its ancestors deploy each other',
    false,
    [parent(undefined, { deployedBy: root }), pair(cluster({ deployedBy: apps }, [root]))],
  ],
  ['its file is invalid YAML', true, [errorIn('cluster/apps.yaml')]],
  ['its file has another error', false, [errorIn('cluster/apps.yaml', 'path-not-found')]],
  ['a file that it deployed is invalid YAML', false, [errorIn('apps/x.yaml')]],
  ['Flux meets a document without a kind', true, [parent(cluster({}, WITHOUT_KIND))]],
  [
    'Argo CD meets a document without a kind',
    false,
    [parent(cluster({ delivery: { tool: 'Argo CD' } }, WITHOUT_KIND))],
  ],
])('if %s, a missing GitOps object may still be there: %s', (_, isHidden, others) => {
  const pairs = [child, ...others]
  expect(withoutFalseRemovals(pairs).includes(child)).toBe(!isHidden)
  expect(stillRunning(pairs).some(({ name }) => name === 'apps')).toBe(isHidden)
})

const FILES = application('web', ['x']).manifests

test.each([
  ['Flux reads its files', false, ['x'], application('all', FILES, { deployedBy: apps })],
  ['Flux deploys its path', false, ['x'], application('web', [], { deployedBy: apps })],
  ['Flux reads some of its files', true, ['x', 'y'], application('all', FILES, { deployedBy: apps })],
  ['it was empty', true, [], child.before],
  ['another folder has its files', true, ['x'], application('all', FILES)],
])('if %s, a folder of manifests is removed: %s', (_, isRemoved, objects, added) => {
  const removal = pair(application('web', objects))
  expect(withoutFalseRemovals([removal, pair(undefined, added)]).includes(removal)).toBe(isRemoved)
})

test.each([
  ['stops building', {}, UNBUILT, ['apps']],
  ['stays partly remote', UNFETCHED, UNFETCHED, []],
  ['becomes complete', UNFETCHED, {}, []],
])('of an application that %s, only unrendered objects keep running', (_, before, after, names) => {
  expect(stillRunning([parent(cluster(after), before)]).flatMap(({ manifests }) => manifests.map(nameOf))).toEqual(
    names,
  )
})
