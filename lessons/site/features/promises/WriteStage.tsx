/** The learner writes the promise as a condition, which must fail on the broken manifests and hold on the solution. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { repairedSource, withCondition } from '#exercises/promises/task.ts'
import { ClusterDrawing } from '#shared/drawing/drawing.ts'
import { prose } from '#shared/markup.ts'
import { Card } from '#shared/player/card.ts'
import { drawingOf } from '#shared/player/run-drawing.ts'
import { ConditionInput } from '../conditions/ConditionInput.tsx'
import type { ConditionError } from '../conditions/errors.ts'
import { useAnswer } from '../player/connection.ts'
import { Counterexample } from './Counterexample.tsx'
import { hintsOfCard } from './hints.tsx'
import { filesPane } from './panes.tsx'
import { SEED, type StageProps } from './setting.ts'
import { PROMISE_STRINGS, type PromiseStrings } from './strings.ts'
import { headingOfTrial, progressOf, type Trial, useTrial } from './trial.tsx'
import { CONDITION_LENGTH } from './work.ts'

function outcomeOf(onBroken: Trial, onSolution: Trial): keyof PromiseStrings['written'] | undefined {
  if (onBroken.isRunning) return 'onBroken'
  if (onBroken.verdict !== 'broken') return onBroken.verdict === 'kept' ? 'tooWeak' : onBroken.verdict
  if (onSolution.isRunning) return 'onSolution'
  if (onSolution.verdict === 'kept') return 'right'
  return onSolution.verdict === 'broken' ? 'tooStrict' : onSolution.verdict
}

interface WritingProps extends StageProps {
  readonly outcome: ReturnType<typeof outcomeOf>
  /** The latest of the two searches. */
  readonly trial: Trial
  readonly onTest: (condition: string) => void
}

function Writing({ task, setting, work, change, goTo, outcome, trial, onTest }: WritingProps): JSX.Element {
  const { condition } = work
  const { language, source, connection } = setting
  const strings = PROMISE_STRINGS[language]
  const { keyword, answer } = task.condition!
  const ask = connection.about({ source, plan: { seed: SEED, faults: [] } })
  const names = useAnswer(() => ask('names', 0), []).value
  const run = useAnswer(() => ask('run'), []).value
  const [read, setRead] = useState<{ readonly text: string; readonly error: ConditionError }>()
  const submit = async (text: string): Promise<void> => {
    if (text.length > CONDITION_LENGTH) return setRead({ text, error: { message: strings.tooLong } })
    const result = await ask('condition', text, language).catch(({ message }: Error) => ({ message }))
    setRead('message' in result ? { text, error: result } : undefined)
    if (!('message' in result)) onTest(text)
  }
  const [shownHints, showHints] = useState(0)
  const hints = [task.conditionHint?.[language] ?? [], strings.answer(answer)].flat().map((hint) => prose(hint))
  const isRight = outcome === 'right'
  const isEmpty = condition.trim() === ''
  const attack = (): void => goTo('attack')
  const test = (): void => void (isEmpty || submit(condition))
  const [label, act] = isRight ? [strings.stages.attack, attack] : [strings.testCondition, test]
  return (
    <Card
      {...setting}
      lead={outcome ? [strings.written[outcome], progressOf(trial, language)] : strings.writeIntro[keyword]}
      {...(outcome === 'inconclusive' && headingOfTrial(trial, language))}
      panes={[filesPane(strings.files, { ...task, shownCheck: undefined }, task.files)]}
      {...hintsOfCard(hints, shownHints, showHints, strings)}
      actions={
        <>
          {!isRight && (
            <button type="button" onClick={attack}>
              {strings.skip}
            </button>
          )}
          <button
            type="button"
            class="main"
            aria-disabled={isEmpty}
            onClick={trial.isRunning ? trial.search.stop : act}
          >
            {trial.isRunning ? strings.stop : label}
          </button>
        </>
      }
    >
      <div class="promise-condition">
        <code>{keyword}:</code>
        <ConditionInput
          value={condition}
          onChange={(text) => change({ condition: text })}
          onSubmit={submit}
          language={language}
          names={names}
          error={read?.text === condition ? read.error : undefined}
        />
      </div>
      {run && (
        <ClusterDrawing drawing={drawingOf(run, 0, language)} label={strings.cluster} language={language} isPaused />
      )}
    </Card>
  )
}

export function WriteStage(props: StageProps): JSX.Element {
  const { task, setting, work } = props
  const strings = PROMISE_STRINGS[setting.language]
  const open = task.condition!
  const solved = withCondition(repairedSource(task, task.solution), open, work.condition)
  const onBroken = useTrial(withCondition(setting.source, open, work.condition), `${task.name}/broken`)
  const onSolution = useTrial(solved, `${task.name}/solution`)
  const [isTesting, setTesting] = useState(false)
  const onTest = (text: string): void => {
    setTesting(true)
    onSolution.search.clear()
    onBroken.search.start(withCondition(setting.source, open, text), { stopsAtFirstViolation: true, isStrict: true })
  }
  const outcome = outcomeOf(onBroken, onSolution)
  const hasFailed = onBroken.verdict === 'broken'
  useEffect(() => void (hasFailed && isTesting && !onSolution.verdict && onSolution.start()), [hasFailed])
  const plan = onSolution.counterexample?.plan
  const isUnevaluable = useAnswer(async () => {
    const track = plan && (await setting.connection.about({ source: solved, plan })('condition', work.condition, 'en'))
    return track && 'changes' in track && track.changes.some(({ state }) => state.type === 'idle')
  }, [plan]).value
  if (!isTesting || !onSolution.counterexample)
    return <Writing {...props} outcome={outcome} trial={hasFailed ? onSolution : onBroken} onTest={onTest} />
  return (
    <Counterexample
      setting={{ ...setting, source: solved, panes: [] }}
      playback={onSolution.counterexample}
      note={isUnevaluable ? strings.unevaluable : strings.written.tooStrict}
      actions={
        <button type="button" class="main" onClick={() => setTesting(false)}>
          {strings.stages.write}
        </button>
      }
    />
  )
}
