/**
 * Shows whether the cluster panel runs the lesson's cluster or that of its exercise, and whether that cluster starts
 * with objects.
 */
import { type ClusterName, switchCluster, useCluster } from '../session/clusters.ts'
import type { StageOrigin } from '../session/messages.ts'
import { useUiState } from '../session/use-ui-state.ts'
import type { Strings } from '../ui/strings.ts'

interface ClusterSwitchProps {
  readonly strings: Strings
  readonly origin: StageOrigin
  readonly exercise?: StageOrigin | undefined
}

function choose(cluster: ClusterName): void {
  switchCluster(cluster)
  if (cluster === 'exercise') document.querySelector('.exercise')?.scrollIntoView({ block: 'center' })
}

export function ClusterSwitch({ strings, origin, exercise }: ClusterSwitchProps) {
  const current = useCluster()
  const running = useUiState((state) => state.preset)
  const { preset, hasObjects } = (current === 'exercise' && exercise) || origin
  if (!exercise && !hasObjects) return null
  const note = preset.startsWith('lesson:') ? strings.lessonObjects : strings.exerciseObjects
  return (
    <div class={`cluster-switch on-${current}`}>
      {exercise &&
        (['lesson', 'exercise'] as const).map((cluster) => (
          <button key={cluster} type="button" aria-pressed={cluster === current} onClick={() => choose(cluster)}>
            {strings[`${cluster}Cluster`]}
          </button>
        ))}
      {hasObjects && (running ?? preset) === preset && <p>{note}</p>}
    </div>
  )
}
