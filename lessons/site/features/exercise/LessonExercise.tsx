/** Shows the exercise of a page: until the exercise's cluster runs, only the tasks and a button that starts it. */

import { useEffect, useState } from 'preact/hooks'
import { nameOf } from '#exercises/scene-names.ts'
import type { Language } from '../../platform/language.ts'
import { useIsHydrated } from '../../platform/use-is-hydrated.ts'
import { hasExerciseSession, showCluster, useCluster } from '../../session/clusters.ts'
import { showPane } from '../../session/panes.ts'
import { useIsPromiseShown } from '../../session/shown-promise.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { STRINGS } from '../../ui/strings.ts'
import { progressIn } from '../progress/progress.ts'
import { ProgressMenu } from '../progress-menu/ProgressMenu.tsx'
import type { ExerciseProse } from '../tasks/exercise-prose.ts'
import { Introduction } from '../tasks/Introduction.tsx'
import { ExercisePanel } from './ExercisePanel.tsx'

const SolvedCard = lazyComponent(async () => (await import('../solved/SolvedCard.tsx')).SolvedCard, {
  failed: () => null,
})

interface LessonExerciseProps {
  readonly exercise: string
  /** The preset of its current version. */
  readonly preset: string
  readonly language: Language
  readonly prose: ExerciseProse
  /** The page has no other cluster. */
  readonly isOnlyCluster: boolean
}

async function start(): Promise<void> {
  if (await showCluster('exercise')) showPane('terminal')
}

function Preview({ exercise, language, prose }: LessonExerciseProps) {
  const strings = STRINGS[language]
  const hasWorkspace = useUiState(({ opening }) => !opening)
  const isHydrated = useIsHydrated()
  const [isSolved, setSolved] = useState(false)
  useEffect(() => setSolved(progressIn(exercise).done), [])
  return (
    <section class="exercise not-content" aria-label={strings.exercise}>
      <header>
        <h3>{prose.title}</h3>
        <ProgressMenu strings={strings} />
      </header>
      <p class="start-exercise">
        <button type="button" disabled={!isHydrated} onClick={start}>
          {hasWorkspace && hasExerciseSession() ? strings.continueExercise : strings.startExercise}
        </button>
        <span>{strings.ownCluster}</span>
      </p>
      <Introduction prose={prose} />
      <ol class="tasks">
        {prose.tasks.map(({ id, text }) => (
          <li key={id} class="task">
            <span class="task-sign" />
            <p>
              <InlineCode text={text} />
            </p>
          </li>
        ))}
      </ol>
      <p class="verdict">{isSolved && strings.solvedBefore}</p>
      {isSolved && <SolvedCard exercise={exercise} language={language} />}
    </section>
  )
}

/** An old session goes on with the tasks that it was made with. */
function FrozenExercise({ exercise, preset, language }: Pick<LessonExerciseProps, 'exercise' | 'preset' | 'language'>) {
  const [prose, setProse] = useState<ExerciseProse | 'failed' | undefined>(undefined)
  useEffect(() => {
    import('../tasks/frozen.ts')
      .then(({ loadProse }) => loadProse(preset, language))
      .then(setProse, () => setProse('failed'))
  }, [])
  if (prose === undefined) return null
  return <ExercisePanel exercise={exercise} language={language} prose={prose === 'failed' ? undefined : prose} />
}

export function LessonExercise(props: LessonExerciseProps) {
  const { exercise, preset, language, prose, isOnlyCluster } = props
  const running = useUiState((state) => state.preset)
  const isPromiseShown = useIsPromiseShown()
  const isOn = (useCluster() === 'exercise' && !isPromiseShown) || isOnlyCluster
  const [wasSolved, setWasSolved] = useState(true)
  useEffect(() => setWasSolved(progressIn(exercise, prose.former).done), [])
  if (running !== undefined && running !== preset && nameOf(running) === nameOf(preset))
    return <FrozenExercise key={running} exercise={exercise} preset={running} language={language} />
  return isOn ? (
    <ExercisePanel
      exercise={exercise}
      language={language}
      prose={prose}
      isExam={isOnlyCluster}
      afterSolved={<SolvedCard isNew={!wasSolved} exercise={exercise} language={language} />}
    />
  ) : (
    <Preview {...props} />
  )
}
