/**
 * Renders the limit of a Check in the HTML report: the boundary, the result at each value, and the counterexample just
 * beyond it.
 *
 * A Check can vary one value of the manifests. Its limit is the value at which it stops holding.
 */
import type { ComponentChildren } from 'preact'
import { el } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import { limitFailureLines, limitLines, variedValueText } from '../../../../engine/check/findings/checks/limit-text.ts'
import type { CheckResult } from '../../../../engine/check/model/results/check-result.ts'
import { failsToHold, type LimitTrial } from '../../../../engine/check/model/results/limit.ts'
import { onOneLine } from '../../../../engine/check/report/wording/wording.ts'
import { counterexamplePlayer } from './counterexample.ts'
import { badge, folded, table } from './elements.ts'
import { detailBlocks } from './findings.ts'

function trialTone(trial: LimitTrial): Tone {
  if (trial.verdict === 'held') return 'good'
  return failsToHold(trial) ? 'bad' : 'warning'
}

export function limitBlock({ name, limit }: CheckResult): ComponentChildren {
  if (!limit) return undefined
  const [headline, ...notes] = limitLines(limit).map(onOneLine)
  const rows = limit.trials.map((trial) => [
    `${variedValueText(limit, trial.value)}${trial.value === limit.written ? ' (in the files)' : ''}`,
    badge(trialTone(trial), trial.verdict),
    String(trial.runs),
    onOneLine(trial.reason ?? ''),
  ])
  const [heading, ...details] = limitFailureLines(limit)
  const playback = limit.failure?.playback
  const log = detailBlocks(details, { replayLinks: [] })
  return [
    el('p', el('b', headline)),
    notes.map((note) => el('p.aside', note)),
    table(`Values tried by Check ${name}`, ['Value', 'Result', 'Runs', 'Reason'], rows),
    heading && folded(onOneLine(heading), playback ? [counterexamplePlayer(playback), folded('Full log', log)] : log),
  ]
}
