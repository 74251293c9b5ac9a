/**
 * What the reader is doing in a lesson: following the essay, solving the exercise, or playing the promise.
 *
 * The lesson's cluster, the exercise's cluster and a promise each keep the reader's work while the reader is in
 * another. The buttons of the essay's commands and files always use the lesson's cluster. On a phone, the menu More
 * switches between the clusters.
 */
import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { hasExerciseSession, showCluster, useCluster } from '../session/clusters.ts'
import { showPromise, useIsPromiseShown } from '../session/shown-promise.ts'
import { useUiState } from '../session/use-ui-state.ts'
import type { SectionProps } from './workspace-props.ts'

interface Activity {
  readonly label: string
  readonly isCurrent: boolean
  readonly hasBegun: boolean
  readonly show: () => void
}

async function showExercise(): Promise<void> {
  if (await showCluster('exercise')) document.querySelector('.exercise')?.scrollIntoView({ block: 'center' })
}

export function useActivities({ strings, exercise }: SectionProps): readonly Activity[] {
  const cluster = useCluster()
  const current = useIsPromiseShown() ? 'promise' : cluster
  const hasPromise = useUiState((state) => state.promise !== undefined)
  const hasPlayed = useUiState((state) => state.isPromiseShown !== undefined)
  const hasOpened = useUiState((state) => !state.opening)
  const wasInExercise = useRef(false)
  wasInExercise.current ||= cluster === 'exercise' || (hasOpened && hasExerciseSession())
  const all = [
    { name: 'lesson', exists: true, label: strings.lessonCluster, hasBegun: true, show: () => showCluster('lesson') },
    { name: 'promise', exists: hasPromise, label: strings.promise, hasBegun: hasPlayed, show: showPromise },
    {
      name: 'exercise',
      exists: exercise !== undefined,
      label: strings.exerciseCluster,
      hasBegun: wasInExercise.current,
      show: showExercise,
    },
  ]
  return all.filter(({ exists }) => exists).map((activity) => ({ ...activity, isCurrent: activity.name === current }))
}

export const activityButton = ({ label, isCurrent, show }: Activity): JSX.Element => (
  <button key={label} type="button" aria-pressed={isCurrent} onClick={show}>
    {label}
  </button>
)

/** Names the current activity, and offers the others that the reader has begun. A phone has those in its menu. */
export function ActivitySwitch({ isPhone, ...props }: SectionProps & { readonly isPhone: boolean }): JSX.Element {
  const begun = useActivities(props).filter(({ hasBegun, isCurrent }) => (isPhone ? isCurrent : hasBegun))
  return (
    <fieldset class="activities" aria-label={props.strings.activity}>
      {begun.length > 1 ? begun.map(activityButton) : <strong>{begun[0]?.label}</strong>}
    </fieldset>
  )
}

export function PromiseSection({ strings }: Pick<SectionProps, 'strings'>): JSX.Element | null {
  const section = useRef<HTMLElement>(null)
  const promise = useUiState((state) => state.promise)
  const isShown = useUiState((state) => state.isPromiseShown)
  // A phone's reader may go back to the text while the promise stays open.
  const isInView = useUiState((state) => state.isPromiseShown && state.pane !== 'lesson')
  useEffect(() => {
    if (isInView) section.current?.focus({ preventScroll: true })
  }, [isInView])
  if (isShown === undefined) return null
  return (
    <section class="stage-promise" ref={section} aria-label={strings.promise} hidden={!isShown} tabIndex={-1}>
      {promise?.render()}
    </section>
  )
}
