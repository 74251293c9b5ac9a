/** The report as one HTML page that loads nothing. It has a script only to play a counterexample. */

import { type ComponentChildren, Fragment, h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { el } from '#shared/markup.ts'
import { replayLink } from '../../../../engine/check/checks/link.ts'
import type { Report } from '../../../../engine/check/model/results/report.ts'
import { countsOf } from '../../../../engine/check/report/results/counts.ts'
import { outcomeAt } from '../../../../engine/check/report/results/exit-code.ts'
import { fixHeadline } from '../../../../engine/check/report/results/fix-wording.ts'
import { adviceLines, unconfirmedLines, withAdviceApart } from '../../../../engine/check/report/wording/advice.ts'
import { causesOf } from '../../../../engine/check/report/wording/causes.ts'
import {
  acceptedText,
  leftOutLines,
  problemText,
  versionText,
} from '../../../../engine/check/report/wording/coverage-wording.ts'
import { deployedLines } from '../../../../engine/check/report/wording/deployed-wording.ts'
import { baseText, withoutUnchanged } from '../../../../engine/check/report/wording/plan-wording.ts'
import { searchLines } from '../../../../engine/check/report/wording/search-wording.ts'
import { lineReader, quotedFindingsOf } from '../../../../engine/check/report/wording/source-lines.ts'
import { withoutSuggestions } from '../../../../engine/check/report/wording/suggestions.ts'
import { type ReadableReport, scopeText, verdictText } from '../../../../engine/check/report/wording/wording.ts'
import manifest from '../../../../package.json' with { type: 'json' }
import { reportScript } from '../../../../scripts/build/report-script.js'
import { reportStyles } from '../../../../scripts/build/report-styles.js'
import { printable } from '../../../process/printable.ts'
import type { ReportContext } from '../files.ts'
import { applicationsSection, OUTCOME_TONES } from './applications.ts'
import { acceptedSection, assumptionsSection, skippedSection } from './caveats.ts'
import { checksSection } from './checks.ts'
import { htmlDocument } from './document.ts'
import { link, list, type Section } from './elements.ts'
import { adviceSection, findingLinks, findingsSection, shownRunsOf } from './findings.ts'
import { fixesSection } from './fixes.ts'
import { hasIsland } from './island.ts'
import { planSection } from './plan.ts'
import { questionsSection } from './questions.ts'
import { scenariosSection } from './scenarios.ts'
import { searchesSection, suggestionsSection } from './searches.ts'

function sectionsOf(report: Report, { readSource, page }: ReportContext): readonly Section[] {
  const causes = causesOf(withoutSuggestions(report))
  const links = findingLinks(causes)
  const replayLinks = report.checks
    .flatMap(({ shared, playerLink }) => (shared ? [playerLink ?? replayLink(shared, page)] : []))
    .filter((address) => /^https?:\/\//.test(address))
  const shownRuns = shownRunsOf(report.checks, causes)
  const context = { sourceLines: lineReader(readSource, quotedFindingsOf(report)), replayLinks, shownRuns }
  return [
    findingsSection(causes, report.applications.length > 1, context),
    questionsSection(report),
    fixesSection(report),
    planSection(report),
    checksSection(report, links, new Set([...shownRuns.values()].map(({ check }) => check))),
    suggestionsSection(report),
    searchesSection(report),
    scenariosSection(report),
    adviceSection('Possible', unconfirmedLines(report), context),
    adviceSection('Advice', adviceLines(report), context),
    applicationsSection(withoutUnchanged(report), links),
    assumptionsSection(report),
    acceptedSection(report),
    skippedSection(report),
  ].filter(({ count, isShownWithoutCount }) => count > 0 || isShownWithoutCount)
}

function summary(report: ReadableReport, exit: number): ComponentChildren {
  const lines = [
    baseText(report),
    scopeText(report),
    ...deployedLines(report),
    versionText(report),
    [acceptedText(report), problemText(report)].filter(Boolean).join(' '),
    ...searchLines(report),
    report.selfContainedOffer,
  ]
  const outcome = outcomeAt(report, exit)
  const fix = fixHeadline(report)
  const hasWarnings = countsOf(report).warnings > 0
  return el(
    `header.verdict.tone-${outcome === 'passed' && hasWarnings ? 'warning' : OUTCOME_TONES[outcome]}`,
    el('p.product', 'kubefold check'),
    el('h1', verdictText(report, exit)),
    lines.map((line) => line && el('p', line)),
    fix && el('p', link('#fixes', fix)),
    list(leftOutLines(report, true)),
  )
}

function body(report: Report, exit: number, context: ReportContext): string {
  const sections = sectionsOf(report, context)
  const configured = report.configFile ? ` Configured by ${report.configFile}.` : ''
  const page = h(
    Fragment,
    null,
    summary(report, exit),
    el(
      'nav',
      sections.map(({ title, count }) => link(`#${title.toLowerCase()}`, `${title} `, el('b', count))),
    ),
    el(
      'main',
      sections.map(({ title, content }) => h('section', { id: title.toLowerCase() }, el('h2', title), content)),
    ),
    el('footer', `Written by kubefold ${manifest.version}. Exit code ${exit}.${configured}`),
  )
  // The markup has no control characters of its own, so these can only come from the input.
  return printable(renderToString(page))
}

export function html(checked: Report, exit: number, context: ReportContext): string {
  const report = withAdviceApart(checked, exit, context)
  const markup = body(report, exit, context)
  const script = hasIsland(markup) ? reportScript() : ''
  return htmlDocument(`kubefold check: ${verdictText(report, exit)}`, markup, reportStyles(), script)
}
