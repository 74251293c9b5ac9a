/**
 * Components that the lessons' diagrams share: cards for API objects, the arrows between them, and a banner that states
 * the result.
 */
import type { ComponentChildren, JSX } from 'preact'
import { type BoxShape, lookOf } from '#shared/box-shapes.ts'
import { kindNamed } from '#shared/kind-shapes.ts'
import { ObjectCard as Card, type CardProps, type Tone } from '#shared/object-card.ts'
import type { Language } from '../../platform/language.ts'
import { ActorCircle } from '../../ui/cluster/ActorCircle.tsx'
import { KindIcon } from '../../ui/cluster/KindIcon.tsx'
import { InlineStatusIcon } from '../../ui/cluster/StatusIcon.tsx'
import type { PodDisplayState } from '../../ui/cluster/scene.ts'
import { type PodState, podStateText } from './pod-state-text.ts'
import './pictures.css'

export type { Tone }

/** The card of any other kind is a record. */
const SHAPES_OF_KINDS: Readonly<Record<string, BoxShape>> = {
  Pod: 'pod',
  Service: 'service',
  Node: 'node',
  User: 'user',
  Group: 'user',
}

/** It has the icon and the shape of the kind with which its heading begins. */
export function ObjectCard(props: CardProps): JSX.Element {
  const word = /^[A-Z]\w*/.exec(props.kind)?.[0] ?? ''
  const kind = kindNamed(word)
  const { shapeClass, actorIcon } = lookOf(SHAPES_OF_KINDS[word])
  const icon = actorIcon ? <ActorCircle icon={actorIcon} /> : kind && <KindIcon kind={kind} />
  return <Card icon={icon} shape={shapeClass} {...props} />
}

const POD_TONES: Readonly<Partial<Record<PodDisplayState, Tone>>> = { unready: 'warning', failing: 'bad' }

interface PodCardProps extends PodState {
  readonly name: string
  readonly language: Language
  readonly children?: ComponentChildren
}

export const PodObjectCard = ({ name, health, status, language, children }: PodCardProps) => (
  <ObjectCard
    kind="Pod"
    name={name}
    shape={`shape-pod is-${health}`}
    tone={POD_TONES[health] ?? 'neutral'}
    status={
      <>
        <InlineStatusIcon health={health} />
        {podStateText({ health, status }, language)}
      </>
    }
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
