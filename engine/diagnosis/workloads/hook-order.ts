/** Helm runs some hooks before it creates the other objects of a release, so such a hook cannot use them. */

import type { KubeObject } from '../../api/object.ts'
import { HELM_HOOK_ANNOTATION } from '../../api/well-known-names.ts'
import type { World } from '../../cluster/world.ts'
import { hooksOf, releaseHistories } from '../lookup/helm-releases.ts'
import type { Cause } from '../model/cause.ts'
import { type Chain, rootOf } from '../model/chain.ts'

const MISSING_OBJECTS: readonly Cause['type'][] = [
  'admission-reference-missing',
  'referenced-object-missing',
  'pod-claim-missing',
  'name-of-no-service',
  'app-unknown-host',
]

/** `kubectl apply` ignores the annotation, so it matters only while Helm has not finished the latest revision of the hook's release. */
export const isAwaitedPreHook = (world: World, { metadata }: KubeObject): boolean =>
  /pre-(install|upgrade)/.test(metadata.annotations?.[HELM_HOOK_ANNOTATION] ?? '') &&
  [...releaseHistories(world.server.store, metadata.namespace!).values()]
    .map((history) => history.at(-1)!)
    .filter(({ status }) => /^(failed|pending)/.test(status))
    .flatMap(hooksOf)
    .some(({ name }) => name === metadata.name)

/** Extends the chain of such a hook, if it ends at a missing object whose name is not misspelt. */
export function withHookOrder(chain: Chain): Chain {
  const root = rootOf(chain).cause
  if ('near' in root && root.near?.type === 'similar-name') return chain
  const cause = { type: 'command-misuse', misuse: 'helm-hook-order', command: 'helm', value: '' } as const
  return MISSING_OBJECTS.includes(root.type) ? [...chain, { cause, evidence: [] }] : chain
}
