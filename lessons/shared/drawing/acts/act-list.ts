/**
 * Lists what the parts of Kubernetes have done, with one numbered line for each step, such as "Scheduler: chooses node-1 for web D". The
 * list replaces the animation for a reader who prefers less motion, and serves screen readers.
 */
import { type ComponentChildren, h } from 'preact'
import { type ActorContext, actorName, plays, type ShownActor } from './drawn-actors.ts'
import type { ActStep } from './steps.ts'
import { ACT_STRINGS } from './strings.ts'
import { actText } from './wording.ts'

export interface ActListProps {
  readonly context: ActorContext
  readonly actors: readonly ShownActor[]
}

/** `Scheduler: chooses node-1 for web D`. The kubelets of several nodes can share a step. */
export function stepText({ context, actors }: ActListProps, step: ActStep): string {
  const sentences = actors.flatMap((shown) => {
    const acts = step.acts.filter(({ actor }) => plays(shown, actor))
    if (acts.length === 0) return []
    const name = actorName(context, shown)
    return `${shown.node === undefined ? name : `${name} (${shown.node})`}: ${actText(context, acts)}`
  })
  return sentences.join('; ')
}

/** With `isAnnounced`, a screen reader says each new act. */
export const ActList = (props: ActListProps & { readonly isAnnounced?: boolean }): ComponentChildren =>
  h(
    'ol',
    {
      class: 'act-list',
      'aria-live': props.isAnnounced ? 'polite' : 'off',
      'aria-label': ACT_STRINGS[props.context.language].list,
    },
    props.context.activity.steps.map((step) =>
      h('li', { key: step.number, value: step.number }, stepText(props, step)),
    ),
  )
