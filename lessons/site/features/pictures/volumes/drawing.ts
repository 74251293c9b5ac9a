/**
 * Translates the first claim to the drawing of a figure. From top to bottom, it has the Pods, the claim, the PersistentVolumes and the
 * disk, each with the actor that looks after it.
 */
import type { Subject } from '#engine/cluster/acts/act.ts'
import type { CastName } from '#shared/drawing/acts/cast.ts'
import { type DrawnActor, drawnActor } from '#shared/drawing/acts/drawn-actors.ts'
import type { Box, Drawing, Line, Link, Tone } from '#shared/drawing/model.ts'
import { POD_TONES } from '#shared/drawing/pod-states.ts'
import { nameIn } from '../../../ui/cluster/object-names.ts'
import type { ViewProps } from '../picture.ts'
import { podStateText } from '../pod-state-text.ts'
import type { Backing, Claim, Volumes } from './data.ts'
import { STRINGS, type VolumeStrings } from './strings.ts'
import { shortened, toneOf } from './wording.ts'

/** The Pod that is being replaced, and its replacement. */
const MAX_PODS = 2

/** Where the chain and the actors stand, as shares of the width. */
const CHAIN_AT = 0.24
const ACTORS_AT = 0.72

const CLAIM_ID = 'claim'
const DISK_ID = 'disk'
const NO_VOLUME_ID = 'no volume'

const volumeId = (name: string): string => `volume ${name}`

/** The name that a provisioner gives to a volume says nothing, and looks like that of a claim. */
const isProvisioned = (name: string): boolean => shortened(name) !== name

function toneOfPhase(phase: string): Tone {
  const tone = toneOf(phase)
  return tone === 'neutral' ? 'normal' : tone
}

function podBoxes({ data, language }: ViewProps<Volumes>): readonly Box[] {
  const pods = (data.chains[0]?.pods ?? []).toSorted(
    (a, b) => Number(b.health === 'leaving') - Number(a.health === 'leaving'),
  )
  if (pods.length === 0)
    return [{ id: 'no Pod', kind: 'Pod', name: 'Pod', status: STRINGS[language].noPod, tone: 'gone' }]
  return pods.slice(0, MAX_PODS).map((pod) => ({
    id: pod.name,
    kind: 'Pod',
    name: pod.shortName,
    status: podStateText(pod, language),
    tone: POD_TONES[pod.health],
    colour: 0,
  }))
}

function claimCard(claim: Claim | undefined, isCompared: boolean, strings: VolumeStrings): Box {
  const card = { id: CLAIM_ID, kind: 'PersistentVolumeClaim', name: `PVC ${claim?.name ?? ''}` }
  if (!claim?.phase) return { ...card, status: claim ? strings.notFound : strings.noClaim, tone: 'gone' }
  const request = `${strings.requests(claim.size)} · ${claim.accessModes}`
  return {
    ...card,
    status: claim.phase,
    tone: toneOfPhase(claim.phase),
    lines: isCompared ? [{ text: request }] : undefined,
  }
}

/** Why a free volume does not suit the claim, if the reason is its size or its access modes. */
function misfitOf(volume: Backing, claim: Claim | undefined, strings: VolumeStrings): string {
  if (!claim?.phase || volume.phase !== 'Available') return ''
  const offered = volume.accessModes.split(',')
  const lacking = claim.accessModes?.split(',').find((mode) => !offered.includes(mode))
  if (lacking) return strings.lacks(lacking)
  return volume.bytes < claim.bytes ? strings.tooSmall : ''
}

/** The meter shows how much of a bound volume the claim has asked for. */
function comparison(volume: Backing, claim: Claim | undefined, strings: VolumeStrings): readonly Line[] {
  return [
    { text: `${volume.size} · ${volume.accessModes}`, fill: volume.requestedBytes / volume.bytes },
    { text: misfitOf(volume, claim, strings), tone: 'bad' },
  ]
}

const volumeCard = (volume: Backing, lines: readonly Line[] | undefined): Box => ({
  id: volumeId(volume.name),
  kind: 'PersistentVolume',
  name: isProvisioned(volume.name) ? 'PV' : `PV ${volume.name}`,
  fullName: `PV ${volume.name}`,
  status: volume.phase,
  tone: toneOfPhase(volume.phase),
  lines,
})

/** A disk outlives its record unless a provisioner deletes it, so without a record only that act says that it is gone. */
function diskBox({ data: { contents }, language, cast }: ViewProps<Volumes>, volume: Backing | undefined): Box {
  const strings = STRINGS[language]
  const disk = { id: DISK_ID, kind: 'Disk', name: strings.disk }
  const text = volume && contents?.[volume.name]
  if (volume) return { ...disk, lines: [{ text: text || strings.empty, isData: Boolean(text) }] }
  const acts = cast?.context.activity.steps.flatMap((step) => step.acts) ?? []
  const wasDeleted = acts.some(({ action }) => action.type === 'delete-volume')
  return { ...disk, status: strings.deleted, tone: 'gone', emphasis: wasDeleted ? undefined : 'hidden' }
}

/**
 * A figure can begin after an actor has done its work, or while it waits without a deadline. The run then has no act to show, so the
 * message is derived from the claim, such as that no volume fits it.
 */
function withMessageFromClaim(actor: DrawnActor, name: CastName, { data, language }: ViewProps<Volumes>): DrawnActor {
  const { claim, volume, pods = [] } = data.chains[0] ?? {}
  const { box } = actor
  const { standing } = STRINGS[language]
  if (!claim || box.actor?.state !== 'idle') return actor
  const saying = (status: string, state: 'acted' | 'waiting'): DrawnActor => ({
    box: { ...box, status, actor: { ...box.actor!, state } },
    links: state === 'waiting' ? [{ id: `${box.id} waits`, from: box.id, to: CLAIM_ID, type: 'wait' }] : [],
  })
  if (name === 'claim-protection-controller' && claim.phase === 'Terminating' && pods.length > 0)
    return saying(standing.protects(claim.name), 'waiting')
  if (name !== 'volume-controller') return actor
  if (claim.phase === 'Pending') return saying(standing.findsNone(claim.name), 'waiting')
  return volume && data.chains.length > 1 ? saying(standing.hasBound(claim.name, volume.name), 'acted') : actor
}

function actorsOf(props: ViewProps<Volumes>, hasVolumes: boolean): ReadonlyMap<CastName, DrawnActor> {
  const { cast, language } = props
  if (!cast) return new Map()
  const targetOf = (subject: Subject, { name }: { readonly name: CastName }): string => {
    if (name === 'provisioner') return DISK_ID
    if (subject.kind === 'Pod') return nameIn(subject.key)
    if (subject.kind !== 'PersistentVolume') return CLAIM_ID
    return hasVolumes ? volumeId(nameIn(subject.key)) : NO_VOLUME_ID
  }
  const nameOf = (subject: Subject): string => {
    if (subject.kind === 'Pod') return cast.context.nameOf(subject)
    return isProvisioned(nameIn(subject.key)) ? STRINGS[language].theVolume : nameIn(subject.key)
  }
  const context = { ...cast.context, targetOf, nameOf }
  return new Map(
    cast.actors.map((shown) => [shown.name, withMessageFromClaim(drawnActor(context, shown), shown.name, props)]),
  )
}

const linkOf = (from: string, to: string, isBroken = false): Link => ({
  id: `${from} → ${to}`,
  from,
  to,
  type: isBroken ? 'broken' : 'mount',
})

export function volumesDrawing(props: ViewProps<Volumes>): Drawing {
  const { chains, contents } = props.data
  const strings = STRINGS[props.language]
  const { claim, volume: bound, pods: users = [] } = chains[0] ?? {}
  const volumes = chains.flatMap(({ volume }) => volume ?? []).toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const isCompared = volumes.length > 1
  const actors = actorsOf(props, volumes.length > 0)
  const withActor = (boxes: readonly Box[], name: CastName): readonly Box[] => {
    const actor = actors.get(name)
    return [...boxes.map((box) => ({ ...box, at: CHAIN_AT })), ...(actor ? [{ ...actor.box, at: ACTORS_AT }] : [])]
  }

  const pods = podBoxes(props)
  // Beside a controller, the replacement has its place before it comes.
  const keepsPlace = pods.length < MAX_PODS && actors.has('replicaset-controller')
  const spare: readonly Box[] = keepsPlace ? [{ id: 'next Pod', kind: 'Pod', name: '', emphasis: 'hidden' }] : []
  const cards = volumes.map((volume) => volumeCard(volume, isCompared ? comparison(volume, claim, strings) : undefined))
  if (cards.length === 0)
    cards.push({ id: NO_VOLUME_ID, kind: 'PersistentVolume', name: 'PV', status: strings.notFound, tone: 'gone' })
  const stored = bound ?? volumes[0]
  const disks = contents ? [diskBox(props, stored)] : []

  const volumeRow = isCompared ? cards : withActor(cards, 'volume-controller')
  const isDiskBeside = volumeRow.length === 1 && !actors.has('provisioner')
  const rows = [
    withActor([...pods, ...spare], 'replicaset-controller'),
    withActor(
      [claimCard(claim, isCompared, strings)],
      isCompared ? 'volume-controller' : 'claim-protection-controller',
    ),
    ...(isDiskBeside
      ? [[...volumeRow, ...disks.map((disk) => ({ ...disk, at: ACTORS_AT }))]]
      : [volumeRow, withActor(disks, 'provisioner')]),
  ]
  const links = [
    ...(users.length > 0 ? pods.map(({ id }) => linkOf(id, CLAIM_ID, !claim?.phase)) : []),
    ...(claim && bound ? [linkOf(CLAIM_ID, volumeId(bound.name))] : []),
    ...(stored && contents ? [linkOf(volumeId(stored.name), DISK_ID)] : []),
    ...[...actors.values()].flatMap((actor) => actor.links),
  ]
  return { rows: rows.filter((row) => row.length > 0), links }
}
