/** The learner attacks a promise. If they do not break it, the search does, on the same drawing. */
import type { ComponentChildren, JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { Attack, type AttackProps } from './Attack.tsx'
import { Counterexample } from './Counterexample.tsx'
import { Kept } from './Kept.tsx'
import { PROMISE_STRINGS } from './strings.ts'
import { headingOfTrial, useTrial } from './trial.tsx'

export type Turn = 'attack' | 'search'

interface ContestProps extends Omit<AttackProps, 'heading' | 'actions' | 'actionsWhenBroken'> {
  readonly turn: Turn
  readonly setTurn: (turn: Turn) => void
  /** The main button once the promise is broken. */
  readonly next: ComponentChildren
}

/** The search begins unseen after this many milliseconds, or with the first fault, so that its result is there when it is asked for. */
const HEAD_START = 5000

export function Contest({ turn, setTurn, next, ...attack }: ContestProps): JSX.Element {
  const { setting, faults } = attack
  const strings = PROMISE_STRINGS[setting.language]
  const trial = useTrial(setting.source)
  const isSearch = turn === 'search'
  const found = isSearch ? trial.counterexample : undefined
  const search = (): void => void (trial.isRunning || trial.result || trial.start())
  useEffect(() => void (isSearch && search()), [isSearch])
  useEffect(() => {
    if (setting.isDormant || isSearch) return undefined
    const timer = setTimeout(
      () => trial.search.state.status === 'idle' && trial.start(),
      faults.length > 0 ? 0 : HEAD_START,
    )
    return () => clearTimeout(timer)
  }, [setting.isDormant, faults.length > 0])
  const isRunning = isSearch && trial.isRunning
  const stop = (): void => {
    trial.search.stop()
    setTurn('attack')
  }
  const start = isSearch ? search : (): void => setTurn('search')
  if (found) return <Counterexample setting={setting} playback={found} actions={next} />
  // The manifests of an author's promise always break. A learner's own may hold, or give no verdict.
  const unbroken = isSearch && !isRunning ? trial.result : undefined
  if (unbroken && trial.verdict === 'kept') return <Kept setting={setting} bound={unbroken.bound!} />
  return (
    <Attack
      {...attack}
      heading={isSearch ? headingOfTrial(trial, setting.language) : undefined}
      actionsWhenBroken={isRunning ? undefined : next}
      actions={
        unbroken ? (
          next
        ) : (
          <button type="button" class="main" onClick={isRunning ? stop : start}>
            {isRunning ? strings.stop : strings.stages.search}
          </button>
        )
      }
    />
  )
}
