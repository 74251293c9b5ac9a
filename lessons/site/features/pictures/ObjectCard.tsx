/**
 * Components that the lessons' diagrams share: cards for API objects, the arrows between them, and a banner that states
 * the result.
 */
import type { ComponentChildren, JSX } from 'preact'
import { kindNamed, shapeOf } from '#shared/kind-shapes.ts'
import { ObjectCard as Card, type CardProps, type Tone } from '#shared/object-card.ts'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import { InlineStatusIcon } from '../../ui/cluster/StatusIcon.tsx'
import type { PodDisplayState } from '../../ui/cluster/scene.ts'
import './pictures.css'

export type { Tone }

/** It has the icon and the shape of the kind with which its heading begins, if there is one. */
export function ObjectCard(props: CardProps): JSX.Element {
  const kind = kindNamed(/^[A-Z]\w*/.exec(props.kind)?.[0] ?? '')
  return <Card icon={kind && <KindIcon kind={kind} />} shape={shapeOf(kind)} {...props} />
}

const POD_TONES: Readonly<Partial<Record<PodDisplayState, Tone>>> = { unready: 'warning', failing: 'bad' }

/** The colour of a Pod's status text. */
export const toneOfPod = (health: PodDisplayState): Tone => POD_TONES[health] ?? 'neutral'

interface PodStatusProps {
  readonly health: PodDisplayState
  readonly status: string
}

export const PodStatus = ({ health, status }: PodStatusProps) => (
  <>
    <InlineStatusIcon health={health} />
    {status}
  </>
)

export const PodObjectCard = ({
  name,
  health,
  status,
  children,
}: PodStatusProps & { readonly name: string; readonly children?: ComponentChildren }) => (
  <ObjectCard
    kind="Pod"
    name={name}
    shape={`shape-pod is-${health}`}
    tone={toneOfPod(health)}
    status={<PodStatus health={health} status={status} />}
  >
    {children}
  </ObjectCard>
)

export const Arrow = ({ isBroken = false }: { readonly isBroken?: boolean }) => (
  <span class={isBroken ? 'object-arrow is-broken' : 'object-arrow'} aria-hidden="true" />
)

export const Banner = ({ tone, children }: { readonly tone: Tone; readonly children: ComponentChildren }) => (
  <div class={`picture-banner tone-${tone}`}>{children}</div>
)
