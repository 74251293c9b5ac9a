/**
 * Explains a Helm hook that fails because it runs before the objects that it needs.
 *
 * Suppose that a chart has a `pre-install` Job that migrates a database, and reads the chart's own Secret. Helm creates the Secret only after
 * the hook has succeeded, so the Job waits for ever. "The Secret does not exist" is true, but the cause is the order.
 */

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

/**
 * Whether an object is a `pre-install` or `pre-upgrade` hook of a release whose latest revision is pending or has failed. The annotation alone
 * shows nothing, because `kubectl apply` ignores it.
 */
export const isAwaitedPreHook = (world: World, { metadata }: KubeObject): boolean =>
  /pre-(install|upgrade)/.test(metadata.annotations?.[HELM_HOOK_ANNOTATION] ?? '') &&
  [...releaseHistories(world.server.store, metadata.namespace!).values()]
    .map((history) => history.at(-1)!)
    .filter(({ status }) => /^(failed|pending)/.test(status))
    .flatMap(hooksOf)
    .some(({ name }) => name === metadata.name)

/**
 * Adds the order as the root cause, if the hook's chain ends at a missing object. If an object with a similar name exists, a typo is the
 * better explanation.
 */
export function withHookOrder(chain: Chain): Chain {
  const root = rootOf(chain).cause
  if ('near' in root && root.near?.type === 'similar-name') return chain
  const cause = { type: 'command-misuse', misuse: 'helm-hook-order', command: 'helm', value: '' } as const
  return MISSING_OBJECTS.includes(root.type) ? [...chain, { cause, evidence: [] }] : chain
}
