/** The activity log: recent writes and their authors, newest first. */
import { select } from '../../session/state.ts'
import { useScene, useUiState } from '../../session/use-ui-state.ts'
import type { Strings } from '../../ui/strings.ts'
import { clockText } from '../time/clock-text.ts'

const SELECTABLE_RESOURCES = new Set([
  'pods',
  'nodes',
  'services',
  'ingresses.networking.k8s.io',
  'deployments.apps',
  'replicasets.apps',
])

export function LogPane({ strings }: { readonly strings: Strings }) {
  const entries = useScene()?.activity
  const startTime = useUiState((state) => state.frame?.start ?? 0)
  if (!entries || entries.length === 0) return <p class="opening">{strings.noActivity}</p>
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a list that scrolls must be reachable by keyboard
    <ol class="log" tabIndex={0} aria-label={strings.log}>
      {entries.toReversed().map(({ revision, at, actor, change, resource, key }) => (
        <li key={revision}>
          <time>{clockText(Math.max(0, at - startTime)).slice(0, -2)}</time>
          <span class="actor">{actor}</span>
          {SELECTABLE_RESOURCES.has(resource) ? (
            <button type="button" class="plain" onClick={() => select({ resource, key })}>
              {change}
            </button>
          ) : (
            <span>{change}</span>
          )}
        </li>
      ))}
    </ol>
  )
}
