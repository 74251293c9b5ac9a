/** The learner chooses faults, and watches their run. */
import type { JSX } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/recorded-run.ts'
import type { RunPlan } from '#engine/check/model/run-plan.ts'
import { LivePlayer } from '../player/LivePlayer.tsx'
import { isWithinBudget } from './budget.ts'
import { FaultForm, targetText } from './FaultForm.tsx'
import { Hint, Outcome, SEED, type StageProps } from './parts.tsx'

function ChosenFaults({ work: { faults }, change, strings }: StageProps): JSX.Element {
  const list = useRef<HTMLUListElement>(null)
  const remove = (index: number): void => {
    list.current!.parentElement!.querySelector('select')!.focus()
    change({ faults: faults.toSpliced(index, 1) })
  }
  return (
    <ul class="promise-faults" aria-label={strings.yourFaults} ref={list}>
      {faults.map(({ fault, target, at, isOff }, index) => {
        const text = strings.chosen(fault, targetText(target), at)
        return (
          <li key={text}>
            {isOff ? <s>{text}</s> : text}
            <button type="button" aria-label={strings.remove(text)} onClick={() => remove(index)}>
              ×
            </button>
          </li>
        )
      })}
    </ul>
  )
}

export function AttackStage(props: StageProps): JSX.Element {
  const { task, original, language, strings, connection, work, change, pass, goTo } = props
  const { faults } = work
  const key = JSON.stringify(faults)
  const plan = useMemo(() => ({ seed: SEED, faults }), [key])
  const [judged, setJudged] = useState<{ readonly key: string; readonly outcome: 'broken' | 'survived' | 'outside' }>()
  const onPlayed = ({ properties }: RecordedRun, played: RunPlan): void => {
    const verdict = properties.some((one) => one.verdict === 'broken') ? 'broken' : 'survived'
    const outcome = isWithinBudget(played.faults, task.budget) ? verdict : 'outside'
    const playedKey = JSON.stringify(played.faults)
    setJudged({ key: playedKey, outcome })
    if (playedKey !== key) change({ faults: played.faults })
    if (outcome === 'broken') pass()
  }
  const outcome = judged?.key === key ? judged.outcome : 'judging'
  return (
    <>
      <p>{strings.attackIntro(task.budget)}</p>
      <FaultForm {...props} />
      {faults.length > 0 && <ChosenFaults {...props} />}
      <Outcome text={strings.attacked[faults.length > 0 ? outcome : 'none']} isGood={outcome === 'broken'}>
        <button type="button" class="main" onClick={() => goTo('search')}>
          {strings.toSearch}
        </button>
      </Outcome>
      <Hint label={strings.hint} text={task.attackHint?.[language]} />
      <LivePlayer
        source={original}
        plan={plan}
        language={language}
        connection={connection}
        onPlayed={onPlayed}
        hidesCure
      />
    </>
  )
}
