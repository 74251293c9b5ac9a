/** The failing plan and its smaller versions, one below the other on a common time axis. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Millis } from '#engine/std/time.ts'
import type { RoundProps } from './RunCells.tsx'
import { mainStepsOf, shrinkStepsOf } from './shrink-steps.ts'
import type { ShownRun } from './state.ts'
import { planText, timeText } from './strings.ts'

const endOf = ({ plan, brokenAt = 0 }: ShownRun): Millis =>
  Math.max(1000, brokenAt, ...plan.faults.map(({ at, duration }) => at + duration))

function PlanTrack({ run: { plan, brokenAt }, end }: { readonly run: ShownRun; readonly end: Millis }) {
  const share = (time: Millis): string => `${(100 * time) / end}%`
  return (
    <span class="search-track" aria-hidden="true">
      {plan.faults.map(({ fault, at, duration }, index) => (
        <span key={index} class="search-fault" style={{ left: share(at), width: share(duration) }}>
          <span>{fault}</span>
        </span>
      ))}
      {brokenAt !== undefined && <span class="search-violation" style={{ left: share(brokenAt) }} />}
    </span>
  )
}

export function Shrinking({ round, isLive, played, onPlay, strings }: RoundProps): JSX.Element | null {
  const [showsAll, setShowsAll] = useState(false)
  const found = round.runs.at(-1)
  const steps = found ? shrinkStepsOf(found, round.attempts) : []
  if (!found || steps.length === 0) return null
  const main = mainStepsOf(steps)
  const shown = steps.filter((step) => showsAll || main.includes(step) || (isLive && step === steps.at(-1)))
  const rows = [
    { attempt: -1, run: found, isKept: true, title: strings.found(round.count), verdict: strings.fails },
    ...shown.map((step) => ({
      ...step,
      title: strings.change(step.change),
      verdict: step.isKept ? strings.kept : strings.undone,
    })),
  ]
  const end = Math.max(...rows.map(({ run }) => endOf(run)))
  const before = found.plan.faults.length
  const after = main.at(-1)?.run.plan.faults.length ?? before
  return (
    <div class="search-shrinking">
      <p>
        <strong>{strings.shrinkTitle}</strong> {after < before && `${strings.shrunk(before, after)} `}
        {main.length > 0 || isLive ? strings.shrinkRule : strings.unshrunk}{' '}
        {steps.length > main.length && (
          <button type="button" class="search-link" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {showsAll ? strings.fewerAttempts : strings.allAttempts(steps.length)}
          </button>
        )}
      </p>
      {shown.length > 0 && (
        <div class="search-plans">
          {rows.map(({ attempt, run, isKept, title, verdict }, index) => (
            <button
              key={attempt}
              type="button"
              class="search-plan"
              style={{ '--row': showsAll || !isKept ? 0 : index }}
              data-kept={String(isKept)}
              title={planText(run, strings)}
              aria-pressed={run.plan === played}
              onClick={() => onPlay(run.plan, title)}
            >
              <span>{title}</span> <PlanTrack run={run} end={end} /> <span class="search-plan-result">{verdict}</span>
            </button>
          ))}
          <span class="search-axis" aria-hidden="true">
            <span>{timeText(0)}</span>
            <span class="search-key">
              <i class="search-fault" /> {strings.faultKey} <i class="search-violation" /> {strings.violationKey}
            </span>
            <span>{timeText(end)}</span>
          </span>
        </div>
      )}
    </div>
  )
}
