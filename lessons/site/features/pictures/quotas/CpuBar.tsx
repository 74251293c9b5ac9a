/** A bar of CPU requests, in which the width of each Pod is its request, with a mark at the quota. */

export interface Segment {
  /** In millicores. */
  readonly cpu: number
  readonly look: string
  readonly label?: string
}

interface CpuBarProps {
  readonly segments: readonly Segment[]
  /** The millicores of the full width. */
  readonly scale: number
  readonly quota?: { readonly hard: number; readonly label: string } | undefined
}

/** A bar reaches this far beyond its quota, to leave room for what is rejected. */
export const QUOTA_HEADROOM = 1.5

export function CpuBar({ segments, scale, quota }: CpuBarProps) {
  const widthOf = (cpu: number) => ({ width: `${(100 * cpu) / (scale || 1)}%` })
  return (
    <div class="cpu-bar">
      {quota && (
        <span class={quota.hard < scale / 2 ? 'cpu-quota is-low' : 'cpu-quota'} style={widthOf(quota.hard)}>
          <b>{quota.label}</b>
        </span>
      )}
      {segments.map(({ cpu, look, label }, index) => (
        <span key={index} class="cpu-segment" style={widthOf(cpu)}>
          <span class={look}>{label ?? `${cpu}m`}</span>
        </span>
      ))}
    </div>
  )
}
