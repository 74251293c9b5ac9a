/** The control plane on the map. A component's dot lights up when it has just made a write. */
import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { useScene, useUiState } from '../../session/use-ui-state.ts'
import { InlineStatusIcon } from '../../ui/cluster/StatusIcon.tsx'
import { COMPONENTS, type Component, failingComponentsOf, KEYS } from './cluster-health.ts'
import type { MapObjects } from './model.ts'
import { MapContext, RecordedContext } from './parts.tsx'

const RECENT_MILLIS = 1500

/** The classes of each component. */
function useStates(objects: MapObjects): (component: Component) => string {
  const now = useUiState((state) => Math.floor((state.frame?.now ?? 0) / 500) * 500)
  const actors = (useScene()?.activity ?? []).filter(({ at }) => at > now - RECENT_MILLIS).map(({ actor }) => actor)
  const isLive = !useContext(RecordedContext)
  const failing = failingComponentsOf(objects)
  return (key) => {
    if (objects.isUninitialized) return 'absent'
    const isLit = key === 'apiserver' || key === 'etcd' ? actors.length > 0 : actors.includes(COMPONENTS[key])
    return failing.has(key) ? 'down' : isLit && isLive ? 'up lit' : 'up'
  }
}

interface ToggleProps {
  readonly objects: MapObjects
  readonly isOpen: boolean
  readonly toggle: () => void
}

/** The folded form, which has only a dot for each component. */
export function ControlPlaneToggle({ objects, isOpen, toggle }: ToggleProps): JSX.Element {
  const { strings } = useContext(MapContext)
  const stateOf = useStates(objects)
  return (
    <button type="button" class="control-toggle" aria-expanded={isOpen} onClick={toggle}>
      <span>{strings.controlPlane}</span>
      {KEYS.map((key) => (
        <i key={key} class={`light ${stateOf(key)}`} />
      ))}
    </button>
  )
}

export function ControlPlane({ objects }: { readonly objects: MapObjects }): JSX.Element {
  const { strings } = useContext(MapContext)
  const stateOf = useStates(objects)
  const isOutside = !objects.scene.members && objects.scene.nodes.length > 0
  return (
    <div class="control">
      <span class="heading">
        <b>{strings.controlPlane}</b> {isOutside && strings.outsideNodes}
      </span>
      {KEYS.map((key) => (
        <div key={key} class={`part ${stateOf(key)}`} title={strings[`${key}Role`]}>
          {stateOf(key) === 'down' ? <InlineStatusIcon health="failing" /> : <i class={`light ${stateOf(key)}`} />}
          <span class="label">{strings[key]}</span>
          <span class="detail">{stateOf(key) === 'down' ? strings.down : strings[`${key}Role`]}</span>
        </div>
      ))}
    </div>
  )
}
