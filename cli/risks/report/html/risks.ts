/** Renders the list of risks. Each has the course of its experiment, so that the page needs no script to tell it. */

import type { ComponentChildren } from 'preact'
import { el, prose } from '#shared/markup.ts'
import type { Tone } from '#shared/object-card.ts'
import { timeText } from '#shared/player/parts.ts'
import {
  HARM_TYPES,
  type HarmType,
  type Risk,
  type RiskCondition,
  type RiskReport,
} from '../../../../engine/check/model/risks/risk-report.ts'
import { sharedEntrySentence, shownEntriesOf } from '../../../../engine/check/report/risks/entries.ts'
import {
  adviceOf,
  answersOf,
  instanceSentence,
  questionText,
  riskSentence,
  ruleText,
  worstText,
} from '../../../../engine/check/report/risks/wording.ts'
import { counted } from '../../../../engine/std/plural.ts'
import { badge, folded, list, placeOf } from '../../../check/report/html/elements.ts'
import { printableLines } from '../../../process/printable.ts'
import { playButton, type RecordedExperiment } from './experiments.ts'

const HARMS: Readonly<Record<HarmType, readonly [Tone, string]>> = {
  'data-loss': ['bad', 'lost data'],
  stuck: ['bad', 'does not recover'],
  outage: ['warning', 'outage'],
  minor: ['neutral', 'minor'],
}

export const yamlBlock = (yaml: string): ComponentChildren =>
  el(
    'div.source',
    printableLines(yaml.trimEnd()).map((line) => el('div.row', line)),
  )

function conditionBlocks(condition: RiskCondition): ComponentChildren {
  const text = questionText(condition)
  const answers = answersOf(condition).map(({ label, yaml }) => [el('p.aside', label), yamlBlock(yaml)])
  return [text && el('p.detail', prose(text)), answers.length > 0 && folded('How to answer', answers)]
}

function adviceBlock(risk: Risk, instance = risk.instances[0]!): ComponentChildren {
  const advice = adviceOf(risk, instance)
  return advice && el(advice.isTried ? 'p.fix' : 'p.detail', el('b', advice.label), ' ', prose(advice.text))
}

function otherInstances(report: RiskReport, risk: Risk): ComponentChildren {
  const items = risk.instances
    .slice(1)
    .map((one) => [
      el('p', prose(`${instanceSentence(report, one)} ${worstText(one)}`)),
      el('p.risk-place', placeOf(one.place), playButton(one.experiment, 'Show', one.name)),
      adviceBlock(risk, one),
    ])
  return items.length > 0 && folded(`${counted(items.length, 'more object')} with this kind of cause`, list(items))
}

function course({ run: { moments, frames } }: RecordedExperiment): ComponentChildren {
  const rows = moments.map(({ frame, sentence }) =>
    el('li', el('span.time', timeText(frames.times[frame]!, 'en')), el('span', sentence.en)),
  )
  return el('div.without-script', folded('Timeline', el('ol.timeline', rows)))
}

function riskDetails(report: RiskReport, experiments: readonly RecordedExperiment[], risk: Risk): ComponentChildren {
  const first = risk.instances[0]!
  const worst = worstText(first)
  return [
    worst && el('p.detail', prose(worst)),
    el('p.aside', placeOf(first.place), ' ', ruleText(risk)),
    adviceBlock(risk),
    risk.condition && conditionBlocks(risk.condition),
    otherInstances(report, risk),
    course(experiments[first.experiment]!),
  ]
}

function entryItem(
  report: RiskReport,
  experiments: readonly RecordedExperiment[],
  entry: readonly Risk[],
  index: number,
): ComponentChildren {
  const first = entry[0]!
  const { experiment } = first.instances[0]!
  const harms = entry.map(({ instances }) => instances[0]!.harm.type)
  const [tone, label] = HARMS[HARM_TYPES.find((type) => harms.includes(type))!]
  const isShared = entry.length > 1
  const isConditional = entry.every(({ condition }) => condition)
  const member = (risk: Risk, part: number): ComponentChildren => [
    el(
      'p.risk-place',
      el('span', prose(riskSentence(risk))),
      playButton(risk.instances[0]!.experiment, 'Show', `part ${part + 1} of risk ${index + 1}`),
    ),
    riskDetails(report, experiments, risk),
  ]
  return el(
    `article.panel.risk.tone-${tone}`,
    el(
      'p.risk-place',
      el('span', el('b', `${index + 1}. `), badge(tone, label), ' ', isConditional && badge('changed', 'conditional')),
      !isShared && playButton(experiment, 'Show the run', `risk ${index + 1}`),
    ),
    el('h3', prose(isShared ? sharedEntrySentence(entry) : riskSentence(first))),
    isShared ? list(entry.map(member)) : riskDetails(report, experiments, first),
  )
}

export function riskList(report: RiskReport, experiments: readonly RecordedExperiment[]): ComponentChildren {
  const shown = shownEntriesOf(report)
  const others = report.risks
    .slice(report.shownRisks)
    .map((risk, index) => entryItem(report, experiments, [risk], shown.length + index))
  return [
    shown.map((entry, index) => entryItem(report, experiments, entry, index)),
    others.length > 0 && folded(counted(others.length, 'more risk'), others),
  ]
}
