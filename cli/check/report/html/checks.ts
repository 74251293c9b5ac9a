/**
 * Renders the Checks section of the HTML report, with the verdict of each expectation and the chart of a run. The player
 * and the chart of a counterexample are in the Findings section.
 */

import type { ComponentChildren } from 'preact'
import { el } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import {
  faultCoverageLines,
  KIND_COLUMNS,
  kindRows,
  omittedKindLines,
} from '../../../../engine/check/findings/checks/fault-coverage-text.ts'
import { heldTrafficLines } from '../../../../engine/check/findings/checks/traffic-results.ts'
import {
  type CheckResult,
  type ExpectationResult,
  summarizeCheck,
  verdictDetailLines,
  verdictWithCondition,
} from '../../../../engine/check/model/results/check-result.ts'
import type { Report } from '../../../../engine/check/model/results/report.ts'
import { checkRestsOn } from '../../../../engine/check/report/results/rests-on.ts'
import {
  expectationLevel,
  expectationTitle,
  onOneLine,
  outsideFilesText,
  restsOnLines,
  stepLines,
} from '../../../../engine/check/report/wording/wording.ts'
import { counterexamplePlayer, foldedCharts } from './counterexample.ts'
import { badge, LEVEL_TONES, list, panel, placeOf, type Section, table } from './elements.ts'
import type { FindingLinks } from './findings.ts'
import { limitBlock } from './limit.ts'

const MAX_OPEN = 5

function toneOf(expectation: ExpectationResult): Tone {
  const level = expectationLevel(expectation)
  return level === 'passed' ? 'good' : LEVEL_TONES[level]
}

const expectationItem = (expectation: ExpectationResult): ComponentChildren => [
  el('p', badge(toneOf(expectation), verdictWithCondition(expectation)), ' ', onOneLine(expectationTitle(expectation))),
  [expectation.because, expectation.reason, ...verdictDetailLines(expectation)].map(
    (text) => text && el('p.aside', onOneLine(text)),
  ),
]

/**
 * `isFew`: the report has so few Checks that all are open. `isCharted`: the Findings section already shows this Check's
 * runs.
 */
function checkPanel(check: CheckResult, isFew: boolean, links: FindingLinks, isCharted: boolean): ComponentChildren {
  const { place, expectations, findings, isWaived, outsideFiles, series, counterexample } = check
  const tones = expectations.map(toneOf)
  const tone = (['bad', 'warning', 'good'] as const).find((one) => tones.includes(one)) ?? 'bad'
  const found = links(findings)
  return panel(
    {
      tone: isWaived ? 'neutral' : tone,
      isOpen: isFew || (tone !== 'good' && !isWaived),
      title: el('b', `${summarizeCheck(check)}${isWaived ? ' (accepted)' : ''}`),
      aside: placeOf(place),
    },
    list(expectations.map(expectationItem)),
    heldTrafficLines(check).map((line) => el('p', line)),
    faultCoverageLines(check).map((line) => el('p', line)),
    check.triedPrograms && el('p', check.triedPrograms),
    table(`Faults tried by Check ${check.name}`, KIND_COLUMNS, kindRows(check)),
    [...stepLines(check), ...omittedKindLines(check), ...restsOnLines(checkRestsOn(check))].map((line) =>
      el('p.aside', line),
    ),
    found.length > 0 && el('p', isCharted && series ? 'Findings and chart: ' : 'Findings: ', found),
    !isCharted && check.playbacks?.map(counterexamplePlayer),
    !isCharted && foldedCharts(counterexample ? 'The counterexample' : 'A run without generated faults', series),
    limitBlock(check),
    outsideFiles && el('p.aside', outsideFilesText(outsideFiles)),
  )
}

export const checksSection = ({ checks }: Report, links: FindingLinks, charted: ReadonlySet<CheckResult>): Section => ({
  title: 'Checks',
  count: checks.length,
  content: checks.map((check) => checkPanel(check, checks.length <= MAX_OPEN, links, charted.has(check))),
})
