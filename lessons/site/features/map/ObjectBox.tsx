/** The card of an object that runs nothing itself, such as a ConfigMap, a Role or a claim. Both views draw it. */
import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { OffersWhy } from '../../session/why.ts'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import type { ObjectCard } from './graph.ts'
import type { ObjectName } from './model.ts'
import { breakable, Clickable, MapContext, Problems, Tags } from './parts.tsx'

/** The short names of kubectl. */
const CAPTIONS = new Map([
  ['CertificateSigningRequest', 'CSR'],
  ['CustomResourceDefinition', 'CRD'],
  ['HorizontalPodAutoscaler', 'HPA'],
  ['PersistentVolume', 'PV'],
  ['PersistentVolumeClaim', 'PVC'],
  ['PodDisruptionBudget', 'PDB'],
])

interface TitleProps {
  readonly card: ObjectName
  /** Shown in place of the kind. */
  readonly caption?: string
}

/** Of a UID in a name, the first part is enough. */
export const Title = ({ card: { kind, name }, caption = CAPTIONS.get(kind) ?? kind }: TitleProps): JSX.Element => (
  <>
    <KindIcon kind={kind} />
    <span class="kind">{caption}</span>
    <span class="name">{breakable(name.replace(/(-[\da-f]{4}){4}[\da-f]{8}$/, '…'))}</span>
  </>
)

const WAITING_STATES = /^(Pending|Terminating|Released|Lost|Failed|Denied)/i

export function ObjectBox({ card }: { readonly card: ObjectCard }): JSX.Element {
  const { strings, tags } = useContext(MapContext)
  const offersWhy = useContext(OffersWhy)
  const { kind, name, state, presence, problems } = card
  return (
    <div class={`box object is-${presence}${problems.length > 0 ? ' unhealthy' : ''}`} data-id={card.id}>
      {presence === 'stored' ? (
        <Clickable object={card} label={`${kind} ${name}${state ? `, ${state}` : ''}`} className="title">
          <Title card={card} />
          {state && <span class={`detail phase${WAITING_STATES.test(state) ? ' state' : ''}`}>{state}</span>}
        </Clickable>
      ) : (
        <div class="title">
          <Title card={card} />
        </div>
      )}
      {presence === 'missing' && <span class="symptoms">{offersWhy ? strings.doesNotExist : strings.unhealthy}</span>}
      <Tags tags={tags[card.id]} />
      <Problems object={card} problems={problems} />
    </div>
  )
}
