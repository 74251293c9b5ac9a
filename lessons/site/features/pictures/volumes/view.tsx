/** Draws volumes as chains of cards: Pod, PersistentVolumeClaim, PersistentVolume and the storage behind it. A figure has `drawing.ts`. */

import { ClusterDrawing } from '#shared/drawing/drawing.ts'
import { Table } from '#shared/table.ts'
import type { Language } from '../../../platform/language.ts'
import { KindIcon } from '../../../ui/cluster/KindIcon.tsx'
import { Arrow, ObjectCard, PodObjectCard } from '../ObjectCard.tsx'
import type { PictureView, ViewProps } from '../picture.ts'
import { podStateText } from '../pod-state-text.ts'
import type { Backing, Chain, Claim, Consumer, InlineVolume, Volumes } from './data.ts'
import { volumesDrawing } from './drawing.ts'
import { STRINGS, type VolumeStrings } from './strings.ts'
import { VolumeRules } from './VolumeRules.tsx'
import { shortened, toneOf } from './wording.ts'
import '../pictures.css'

interface Localized {
  readonly strings: VolumeStrings
  readonly language: Language
}

const MAX_PODS = 3
/** More rows than these get cards of two lines, so that they fit on the stage. */
const MAX_TALL_ROWS = 3

const placeOf = ({ node }: Consumer, strings: VolumeStrings): string => (node ? strings.on(node) : strings.unscheduled)

const Lines = ({ lines }: { readonly lines: readonly (string | false | undefined)[] }) => (
  <>
    {lines.filter(Boolean).map((line, index) => (
      <span key={index}>{line}</span>
    ))}
  </>
)

const Pods = ({ pods, strings, language }: Localized & { readonly pods: readonly Consumer[] }) => (
  <div class="volume-pods">
    {pods.length === 0 && <ObjectCard kind="Pod" name={strings.noPod} isMissing />}
    {pods.slice(0, MAX_PODS).map((pod) => (
      <PodObjectCard key={pod.name} name={pod.name} status={pod.status} health={pod.health} language={language}>
        <Lines lines={[placeOf(pod, strings), pod.mounts.join(', ')]} />
      </PodObjectCard>
    ))}
    {pods.length > MAX_PODS && <small>{strings.more(pods.length - MAX_PODS)}</small>}
  </div>
)

const IN_API = new Set(['configMap', 'secret', 'projected', 'downwardAPI'])
const ON_NODE = new Set(['hostPath', 'local', 'emptyDir', 'image'])

function whereOf(type: string, nodes: readonly string[], strings: VolumeStrings): string {
  if (IN_API.has(type)) return strings.api
  return nodes.join(', ') || (ON_NODE.has(type) ? strings.podsNode : strings.network)
}

const storageLines = ({ location, attachedTo }: Backing, strings: VolumeStrings) => [
  location,
  attachedTo.length > 0 ? strings.attached(attachedTo.join(', ')) : '',
]

const BackingCards = ({ volume, strings }: Localized & { readonly volume: Backing }) => (
  <>
    <ObjectCard kind="PV" name={shortened(volume.name)} status={volume.phase} tone={toneOf(volume.phase)}>
      <Lines lines={[volume.details, strings.reclaim(volume.reclaimPolicy)]} />
    </ObjectCard>
    <Arrow />
    <ObjectCard kind={volume.type} name={whereOf(volume.type, volume.reachableFrom, strings)} shape="shape-disk">
      <Lines lines={storageLines(volume, strings).map(shortened)} />
    </ObjectCard>
  </>
)

function ClaimCard({ claim, strings }: Localized & { readonly claim: Claim | undefined }) {
  if (!claim) return <ObjectCard kind="PVC" name={strings.noClaim} isMissing />
  if (!claim.phase) return <ObjectCard kind="PVC" name={claim.name} status={strings.notFound} tone="bad" isMissing />
  return (
    <ObjectCard kind="PVC" name={claim.name} status={claim.phase} tone={toneOf(claim.phase)}>
      <Lines lines={[claim.details, claim.storageClass && strings.storageClass(claim.storageClass)]} />
    </ObjectCard>
  )
}

const ChainRow = ({ chain: { pods, claim, volume }, strings, language }: Localized & { readonly chain: Chain }) => (
  <div class={claim ? 'object-chain' : 'object-chain is-unclaimed'}>
    <Pods pods={pods} strings={strings} language={language} />
    <Arrow isBroken={pods.length === 0 || !claim?.phase} />
    <ClaimCard claim={claim} strings={strings} language={language} />
    <Arrow isBroken={!claim || !volume} />
    {volume ? (
      <BackingCards volume={volume} strings={strings} language={language} />
    ) : (
      <div class="volume-wide">
        <ObjectCard kind="PV" name={strings.noVolume} isMissing>
          {claim?.reason && <span lang="en">{claim.reason}</span>}
        </ObjectCard>
      </div>
    )}
  </div>
)

const nodesOf = (pods: readonly Consumer[]): readonly string[] => [...new Set(pods.flatMap(({ node }) => node || []))]

const inlinePlace = ({ type, pods }: InlineVolume, strings: VolumeStrings): string =>
  whereOf(type, ON_NODE.has(type) ? nodesOf(pods) : [], strings)

const InlineRow = ({ volume, strings, language }: Localized & { readonly volume: InlineVolume }) => (
  <div class="object-chain">
    <Pods pods={volume.pods} strings={strings} language={language} />
    <Arrow />
    <div class="volume-wide">
      <ObjectCard kind={strings.volume} icon={<KindIcon kind="Volume" />} name={volume.name}>
        {strings.lifetimes[volume.type]}
      </ObjectCard>
    </div>
    <Arrow />
    <ObjectCard kind={volume.type} name={inlinePlace(volume, strings)} shape="shape-disk">
      {volume.location}
    </ObjectCard>
  </div>
)

const Chains = ({ data, language }: ViewProps<Volumes>) => (
  <div
    class={`object-chains volume-chains${data.chains.length + data.inline.length > MAX_TALL_ROWS ? ' is-compact' : ''}`}
  >
    {data.chains.map((chain) => (
      <ChainRow
        key={`${chain.claim?.name} ${chain.volume?.name}`}
        chain={chain}
        strings={STRINGS[language]}
        language={language}
      />
    ))}
    {data.inline.map((volume) => (
      <InlineRow
        key={`${volume.pods[0]!.name} ${volume.name}`}
        volume={volume}
        strings={STRINGS[language]}
        language={language}
      />
    ))}
  </div>
)

const Graphic = (props: ViewProps<Volumes>) =>
  props.stage === undefined ? (
    <Chains {...props} />
  ) : (
    <>
      <ClusterDrawing
        drawing={volumesDrawing(props)}
        label={STRINGS[props.language].title}
        language={props.language}
        expectedWidth={props.width}
      />
      <VolumeRules {...props} />
    </>
  )

function Text({ data, language }: ViewProps<Volumes>) {
  const strings = STRINGS[language]
  const join = (...parts: readonly string[]): string => parts.filter(Boolean).join(', ')
  const podsText = (pods: readonly Consumer[]): string =>
    pods
      .map((pod) => `${pod.name} (${join(podStateText(pod, language), placeOf(pod, strings), ...pod.mounts)})`)
      .join('; ') || strings.noPod
  const rows = [
    ...data.chains.map(({ pods, claim, volume }) => [
      podsText(pods),
      claim ? join(claim.name, claim.phase ?? strings.notFound, claim.details, claim.reason) : strings.noClaim,
      volume
        ? join(volume.name, volume.phase, volume.details, strings.reclaim(volume.reclaimPolicy))
        : strings.noVolume,
      volume
        ? join(
            volume.type,
            whereOf(volume.type, volume.reachableFrom, strings),
            ...storageLines(volume, strings),
            data.contents?.[volume.name] ?? '',
          )
        : '',
    ]),
    ...data.inline.map((volume) => [
      podsText(volume.pods),
      '',
      '',
      join(volume.type, inlinePlace(volume, strings), volume.location),
    ]),
  ]
  return (
    <Table
      label={strings.title}
      columns={['Pod', 'PersistentVolumeClaim', 'PersistentVolume', strings.storage]}
      rows={rows}
    />
  )
}

export const view: PictureView<Volumes> = {
  Graphic,
  Text,
  placesActors: true,
  empty: {
    en: 'There are no volumes yet. Create a PersistentVolumeClaim, a PersistentVolume, or a Pod with a volume.',
    'zh-cn': '目前没有卷。请创建 PersistentVolumeClaim、PersistentVolume 或带有卷的 Pod。',
  },
}
