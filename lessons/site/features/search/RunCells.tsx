/** One square for each run. The squares are a single tab stop, and the arrow keys move between them. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { RunPlan } from '#engine/check/model/runs/run-plan.ts'
import { MAX_SHOWN_RUNS, type Round, type ShownRun } from './state.ts'
import { planText, type SearchStrings } from './strings.ts'

interface Props {
  readonly round: Round
  /** The search is in this round now. */
  readonly isLive: boolean
  readonly played: RunPlan | undefined
  readonly onPlay: (plan: RunPlan, title: string) => void
  readonly strings: SearchStrings
  readonly hasHint: boolean
}

function moveFocus(event: KeyboardEvent): void {
  const cells = [...(event.currentTarget as HTMLElement).querySelectorAll('button')]
  const at = cells.indexOf(event.target as HTMLButtonElement)
  const targets: Readonly<Record<string, number>> = {
    ArrowLeft: at - 1,
    ArrowRight: at + 1,
    Home: 0,
    End: cells.length - 1,
  }
  const target = targets[event.key]
  if (target === undefined) return
  event.preventDefault()
  cells[target]?.focus()
}

export function RunCells({ round, isLive, played, onPlay, strings, hasHint }: Props): JSX.Element {
  const { runs, count, planned = count } = round
  const [pointed, setPointed] = useState<ShownRun>()
  const [focused, setFocused] = useState<ShownRun>()
  const hidden = count - runs.length
  const describe = (run: ShownRun, index: number): string =>
    `${strings.run(hidden + index + 1)} · ${strings.results[run.result]} · ${planText(run, strings)}`
  const tabStop = Math.max(0, runs.indexOf(focused!))
  const described = pointed ? runs.indexOf(pointed) : isLive ? runs.length - 1 : -1
  const isGrowing = isLive && runs.at(-1)?.result !== 'failed'
  const pending = isGrowing ? Math.min(Math.max(1, planned - count), MAX_SHOWN_RUNS - runs.length) : 0
  const label = round.values.join(' · ')
  const hint = [hasHint && strings.cellHint, hidden > 0 && `(${strings.earlierRuns(hidden)})`].filter(Boolean).join(' ')
  return (
    <div class="search-runs">
      <div
        class="search-cells"
        role="toolbar"
        aria-label={label || strings.runs}
        onKeyDown={moveFocus}
        onPointerLeave={() => setPointed(undefined)}
      >
        {label && <span class="search-round-label">{label}</span>}
        {runs.map((run, index) => (
          <button
            key={hidden + index}
            type="button"
            class="search-cell"
            data-result={run.result}
            tabIndex={index === tabStop ? 0 : -1}
            aria-label={describe(run, index)}
            title={describe(run, index)}
            aria-pressed={run.plan === played}
            onClick={() => onPlay(run.plan, strings.run(hidden + index + 1))}
            onPointerEnter={() => setPointed(run)}
            onBlur={() => setPointed(undefined)}
            onFocus={() => {
              setFocused(run)
              setPointed(run)
            }}
          />
        ))}
        {Array.from({ length: pending }, (_none, index) => (
          <span key={`pending ${index}`} class="search-pending" />
        ))}
      </div>
      {hint && <p class="search-caption">{described < 0 ? hint : describe(runs[described]!, described)}</p>}
    </div>
  )
}
