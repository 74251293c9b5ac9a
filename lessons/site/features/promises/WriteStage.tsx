/** The learner writes the promise as a condition, which must fail on the broken manifests and hold on the solution. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { repairedSource, withCondition } from '#exercises/promises/task.ts'
import { InlineCode } from '../../ui/InlineCode.tsx'
import { ConditionInput } from '../conditions/ConditionInput.tsx'
import type { ConditionError } from '../conditions/errors.ts'
import { useAnswer } from '../player/connection.ts'
import { SearchView } from '../search/SearchView.tsx'
import { Hint, Outcome, SEED, type StageProps, type Trial, useTrial } from './parts.tsx'
import type { PromiseStrings } from './strings.ts'
import { CONDITION_LENGTH } from './work.ts'

function outcomeOf(onBroken: Trial, onSolution: Trial): keyof PromiseStrings['written'] | undefined {
  if (onBroken.isRunning) return 'onBroken'
  if (onBroken.verdict !== 'broken') return onBroken.verdict === 'kept' ? 'tooWeak' : onBroken.verdict
  if (onSolution.isRunning) return 'onSolution'
  if (onSolution.verdict === 'kept') return 'right'
  return onSolution.verdict === 'broken' ? 'tooStrict' : onSolution.verdict
}

export function WriteStage(props: StageProps): JSX.Element {
  const { task, original, language, strings, connection, work, change, pass, goTo } = props
  const open = task.condition!
  const { condition } = work
  const ask = connection.about({ source: original, plan: { seed: SEED, faults: [] } })
  const names = useAnswer(() => ask('names', 0), [])
  const [read, setRead] = useState<{ readonly text: string; readonly error?: ConditionError | undefined }>()
  const solved = repairedSource(task, task.solution)
  const onBroken = useTrial(`${task.name}/broken`, withCondition(original, open, condition), condition === '')
  const onSolution = useTrial(`${task.name}/solution`, withCondition(solved, open, condition), condition === '')
  const submit = async (text: string): Promise<void> => {
    if (text.length > CONDITION_LENGTH) return setRead({ text, error: { message: strings.tooLong } })
    const answer = await ask('condition', text, language).catch(({ message }: Error) => ({ message }))
    setRead({ text, error: 'message' in answer ? answer : undefined })
    if ('message' in answer) return
    onSolution.search.clear()
    onBroken.search.start(withCondition(original, open, text))
  }
  const outcome = outcomeOf(onBroken, onSolution)
  const hasFailed = onBroken.verdict === 'broken' && !onBroken.isRunning
  useEffect(() => void (hasFailed && read && onSolution.isStale && onSolution.start()), [hasFailed])
  useEffect(() => void (outcome === 'right' && pass()), [outcome])
  const shown = onSolution.search.state.status === 'idle' ? onBroken : onSolution
  return (
    <>
      <p>
        <InlineCode text={strings.writeIntro[open.keyword]} />
      </p>
      <div class="promise-condition">
        <code>{open.keyword}:</code>
        <ConditionInput
          value={condition}
          onChange={(text) => change({ condition: text })}
          onSubmit={submit}
          language={language}
          names={names.value}
          error={read?.text === condition ? read.error : undefined}
        />
      </div>
      <div class="promise-row">
        <button
          type="button"
          class={outcome === 'right' ? '' : 'main'}
          disabled={condition.trim() === ''}
          onClick={() => submit(condition)}
        >
          {strings.testCondition}
        </button>
      </div>
      <Outcome text={outcome && strings.written[outcome]} isGood={outcome === 'right'}>
        <button type="button" class="main" onClick={() => goTo('attack')}>
          {strings.toAttack}
        </button>
      </Outcome>
      <Hint label={strings.hint} text={task.conditionHint?.[language]} />
      <Hint label={strings.answer} text={`\`${open.answer}\``} />
      {outcome !== 'right' && (
        <SearchView search={shown.search} language={language} isStale={shown.isStale} hidesCure />
      )}
    </>
  )
}
