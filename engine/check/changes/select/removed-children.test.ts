import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { application, fluxKustomization, pair } from '../fixtures.ts'
import { isLeftRunning, removalGuessOf } from './removed-children.ts'

const apps = fluxKustomization('apps')
const child = pair(application('apps', [], { deployedBy: apps }), undefined, 'prod')

/** A Kustomization whose tool does `type` to the objects that leave the repository. */
function parent(type: string, { holds = apps, affects = holds, environment = 'prod', isRemoved = false } = {}) {
  const steps = () => [{ type, manifests: [affects] }]
  const fields = { deployedBy: fluxKustomization('root'), delivery: { steps, removalSteps: steps } }
  return pair(
    application('root', [holds], fields),
    isRemoved ? undefined : application('root', [], fields),
    environment,
  )
}

const copy = fluxKustomization('apps')
const elsewhere = fluxKustomization('apps', {}, 'other.yaml')
const sibling = fluxKustomization('web', {}, 'cluster/apps.yaml')
const deploying = (deployedBy) => pair(undefined, application('other', [], { deployedBy }))
const GUESS = 'Kustomization flux-system/apps'

test.each([
  ['its parent prunes', [parent('delete')], false, undefined],
  ['its parent does not prune', [parent('keep')], true, undefined],
  ['its parent keeps another object', [parent('keep', { affects: sibling })], false, undefined],
  ['its parent is removed too', [parent('delete', { isRemoved: true })], false, 'Kustomization flux-system/root'],
  ['nothing applies its folder', [pair(application('root', [apps]), application('root'))], false, GUESS],
  ['a namesake in another file is kept', [parent('keep', { holds: elsewhere })], false, GUESS],
  ['another object in its file is kept', [parent('keep', { holds: sibling })], false, GUESS],
  [
    'only another cluster prunes it',
    [parent('delete', { holds: copy, environment: 'test' }), parent('keep', { holds: copy })],
    true,
    undefined,
  ],
  ['it still deploys another application', [deploying(apps)], false, undefined],
  ['similar objects are still defined', [deploying(elsewhere), deploying(sibling)], false, GUESS],
])('a GitOps object loses its application, and %s', (_, others, stays, assumedDeleted) => {
  const pairs = [child, ...others]
  expect([isLeftRunning(child, pairs), removalGuessOf(child, pairs)?.assumption.subject]).toEqual([
    stays,
    assumedDeleted,
  ])
})

test('an application that is still in the repository is neither left behind nor assumed deleted', () => {
  const kept = pair(child.before, child.before)
  expect([isLeftRunning(kept, [parent('keep')]), removalGuessOf(kept, [])]).toEqual([false, undefined])
})
