/** The volumes picture in a figure: one claim, its Pods, and all PersistentVolumes, each of which keeps its place. */

import { ObjectCard, PodObjectCard } from '../ObjectCard.tsx'
import type { ViewProps } from '../picture.ts'
import { ClaimCard } from './ClaimCard.tsx'
import type { Backing, Volumes } from './data.ts'
import { STRINGS, type VolumeStrings } from './strings.ts'
import { shortened, toneOf } from './wording.ts'

/** The Pod that is being replaced, and its replacement. */
const MAX_PODS = 2

/** The middle of a row, as a percentage of its column's height. */
const middleOf = (index: number, count: number): number => (100 * (index + 0.5)) / count

interface Link {
  readonly from: number
  readonly to: number
  readonly isBroken: boolean
}

const Links = ({ links }: { readonly links: readonly Link[] }) => (
  <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
    {links.map(({ from, to, isBroken }) => (
      <path
        key={`${from} ${to}`}
        class={isBroken ? 'shape-wire is-failing' : 'shape-mount'}
        d={`M0 ${from}C50 ${from} 50 ${to} 100 ${to}`}
      />
    ))}
  </svg>
)

interface DiskProps {
  readonly volume: Backing
  readonly content: string | undefined
  /** Set if there are several volumes to compare: the bytes of the largest. */
  readonly scale: number | undefined
  readonly strings: VolumeStrings
}

/** The capacity to scale. What was requested is filled, and the rest of a bound volume is hatched. */
const Capacity = ({ volume, scale }: { readonly volume: Backing; readonly scale: number }) => (
  <span
    class={volume.requestedBytes > 0 ? 'volume-capacity is-bound' : 'volume-capacity'}
    style={{ width: `${(100 * volume.bytes) / scale}%` }}
  >
    <i style={{ width: `${Math.min(100, (100 * volume.requestedBytes) / volume.bytes)}%` }} />
  </span>
)

const Disk = ({ volume, volume: { name, phase, size }, content, scale, strings }: DiskProps) => (
  <ObjectCard kind={`PV · ${size}`} name={shortened(name)} status={phase} tone={toneOf(phase)} shape="shape-disk">
    {scale !== undefined && (
      <>
        <span>{volume.accessModes}</span>
        <Capacity volume={volume} scale={scale} />
      </>
    )}
    {content !== undefined && (
      <small class={`shape-data${content === '' ? ' is-empty' : ''}`}>{content || strings.empty}</small>
    )}
  </ObjectCard>
)

export function VolumeFigure({ data: { chains, contents }, language }: ViewProps<Volumes>) {
  const strings = STRINGS[language]
  const { claim, volume: bound, pods: users = [] } = chains[0] ?? {}
  const pods = users.slice(0, MAX_PODS)
  const volumes = chains.flatMap(({ volume }) => volume ?? []).toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const scale = volumes.length > 1 ? Math.max(...volumes.map(({ bytes }) => bytes)) : undefined
  const toClaim = pods.map((_, index) => ({ from: middleOf(index, pods.length), to: 50, isBroken: !claim?.phase }))
  const toVolume =
    claim && bound ? [{ from: 50, to: middleOf(volumes.indexOf(bound), volumes.length), isBroken: false }] : []
  return (
    <div class="volume-figure">
      <div>
        {pods.length === 0 && <ObjectCard kind="Pod" name={strings.noPod} isMissing />}
        {pods.map(({ name, shortName, status, health }) => (
          <PodObjectCard key={name} name={shortName} status={status} health={health} />
        ))}
      </div>
      <Links links={toClaim} />
      <div>
        <ClaimCard claim={claim} strings={strings}>
          {claim?.size && strings.requests(scale ? `${claim.size} · ${claim.accessModes}` : claim.size)}
        </ClaimCard>
      </div>
      <Links links={toVolume} />
      <div>
        {volumes.length === 0 && <ObjectCard kind="PV" name={strings.noStorage} shape="shape-disk" isMissing />}
        {volumes.map((volume) => (
          <Disk key={volume.name} volume={volume} content={contents?.[volume.name]} scale={scale} strings={strings} />
        ))}
      </div>
    </div>
  )
}
