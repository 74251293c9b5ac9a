/**
 * Formats the report of `kubefold check` as JUnit XML, with a test case for each object, each workload in a scenario,
 * and each expectation of a Check.
 *
 * The `package` of an application's suite is its environment. There may be three more suites: `input` for the findings
 * that belong to no application or Check, `search-values` with a case for each searched chart, and `coverage`.
 */

import { faultCoverageLines } from '../../../engine/check/findings/checks/fault-coverage-text.ts'
import { limitFailureLines, limitLines } from '../../../engine/check/findings/checks/limit-text.ts'
import { heldTrafficLines } from '../../../engine/check/findings/checks/traffic-results.ts'
import { scenarioCoverageLines } from '../../../engine/check/findings/scenarios/coverage-text.ts'
import { type Finding, placeText } from '../../../engine/check/model/findings/finding.ts'
import { findingKey, levelOf } from '../../../engine/check/model/findings/finding-level.ts'
import { scenarioRuleName } from '../../../engine/check/model/findings/scenario-rule.ts'
import type { CheckResult, ExpectationResult } from '../../../engine/check/model/results/check-result.ts'
import { verdictWithCondition } from '../../../engine/check/model/results/check-result.ts'
import type {
  ApplicationResult,
  FailureThreshold,
  ObjectResult,
  Report,
} from '../../../engine/check/model/results/report.ts'
import { isGapNote } from '../../../engine/check/report/results/coverage.ts'
import { isFailingWarning, runVerdictOf } from '../../../engine/check/report/results/exit-code.ts'
import { uniqueNames } from '../../../engine/check/report/results/findings.ts'
import { environmentsByImportance } from '../../../engine/check/report/results/importance.ts'
import { acceptedText, leftOutLines, versionText } from '../../../engine/check/report/wording/coverage-wording.ts'
import { checkScopeText, withoutUnchanged } from '../../../engine/check/report/wording/plan-wording.ts'
import { searchText, searchTitle } from '../../../engine/check/report/wording/search-wording.ts'
import {
  assumptionText,
  exceededThreshold,
  expectationTitle,
  isDisrupted,
  messageOf,
  outcomeText,
  SCENARIO_LEGEND,
} from '../../../engine/check/report/wording/wording.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { distinctBy } from '../../../engine/std/lists.ts'
import { printable, printableLines } from '../../process/printable.ts'

export interface TestCase {
  readonly name: string
  readonly failure?: string | undefined
  /** Why it could not be completed. Such a case has no other verdict. */
  readonly error?: string
  /** Why it neither passed nor failed. */
  readonly skipped?: string | undefined
  readonly output?: string | undefined
}

interface Suite {
  readonly name: string
  readonly cases: readonly TestCase[]
  readonly output?: string
  readonly environment?: string | undefined
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }

const escapeXml = (text: string): string => text.replace(/[&<>"]/g, (character) => ENTITIES[character]!)
const attribute = (text: string): string => escapeXml(printable(text))
const content = (text: string): string => escapeXml(printableLines(text).join('\n'))

const outputXml = (output: string | undefined): string => (output ? `<system-out>${content(output)}</system-out>` : '')

function verdictXml({ error, failure, skipped }: TestCase): string {
  const element = (tag: string, text: string): string => {
    const firstLine = text.split('\n')[0]!
    return `<${tag} message="${attribute(firstLine)}">${content(text)}</${tag}>`
  }
  if (error) return element('error', error)
  if (failure) return element('failure', failure)
  return skipped ? element('skipped', skipped) : ''
}

function caseXml(testCase: TestCase, suite: string): string {
  const attributes = `name="${attribute(testCase.name)}" classname="${attribute(suite)}"`
  return `    <testcase ${attributes}>${verdictXml(testCase)}${outputXml(testCase.output)}</testcase>`
}

function countsXml(cases: readonly TestCase[]): string {
  const failures = cases.filter(({ failure }) => failure).length
  const skipped = cases.filter(({ failure, skipped }) => skipped && !failure).length
  const errors = cases.filter(({ error }) => error).length
  return `tests="${cases.length}" failures="${failures}" errors="${errors}" skipped="${skipped}"`
}

function suiteXml({ name, cases, output, environment }: Suite): readonly string[] {
  const packageAttribute = environment === undefined ? '' : ` package="${attribute(environment)}"`
  return [
    `  <testsuite name="${attribute(name)}"${packageAttribute} ${countsXml(cases)}>`,
    ...cases.map((testCase) => caseXml(testCase, name)),
    ...(output ? [`    ${outputXml(output)}`] : []),
    '  </testsuite>',
  ]
}

export function junitXml(suites: readonly Suite[]): string {
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="kubefold" ${countsXml(suites.flatMap(({ cases }) => cases))}>`,
    ...suites.flatMap(suiteXml),
    '</testsuites>',
    '',
  ].join('\n')
}

/** Decides which findings are failures, so that the file has as many failures as the other formats have errors. */
interface Failures {
  readonly threshold: FailureThreshold
  /** The findings that an earlier test case fails with. */
  readonly reported: Set<string>
}

const findingText = (finding: Finding): string => `${messageOf(finding)}\nat ${placeText(finding.place)}`

/**
 * The case of an object. Each further failure gets a numbered case, and one that an earlier suite has is not repeated.
 * Warnings that do not fail the run are in `system-out`. A case is skipped if it is inconclusive, was not checked, or
 * fails with the same finding in an earlier suite.
 */
function casesOf(
  name: string,
  findings: readonly Finding[],
  { threshold, reported }: Failures,
): readonly [TestCase, ...TestCase[]] {
  const failures: string[] = []
  const skipped: string[] = []
  const output: string[] = []
  for (const finding of distinctBy(findings, findingKey)) {
    const fails = levelOf(finding) === 'error' || isFailingWarning(finding, threshold)
    const text = findingText(finding)
    if (fails && reported.has(findingKey(finding))) skipped.push(`Already reported as a failure above: ${text}`)
    else if (fails) failures.push(text)
    else if (finding.isInconclusive || isGapNote(finding)) skipped.push(text)
    else output.push(text)
    if (fails) reported.add(findingKey(finding))
  }
  const [failure, ...others] = failures
  // A case has one verdict, so one that fails shows what was skipped in its output.
  if (failure) output.unshift(...skipped.splice(0))
  return [
    { name, failure, skipped: skipped.join('\n\n') || undefined, output: output.join('\n\n') },
    ...others.map((text, index) => ({ name: `${name} (${index + 2})`, failure: text })),
  ]
}

const UNPROVEN: Readonly<Partial<Record<ObjectResult['verdict'], string>>> = {
  'not ready': 'It did not become ready. The cause is reported for another object, or was accepted.',
  unjudged: 'Its readiness cannot be determined offline.',
}

const unprovenText = ({ verdict, isValidated }: ObjectResult): string | undefined =>
  isValidated === false ? 'It was not validated, because there is no schema for its kind.' : UNPROVEN[verdict]

/** A finding without an object, such as a syntax error, is named after its place. */
function objectCases(objects: readonly ObjectResult[], findings: readonly Finding[], failures: Failures): TestCase[] {
  const bySubject = groupBy(findings, ({ object, place }) => object ?? placeText(place))
  const verdicts = new Map(objects.map((one) => [one.object, unprovenText(one)]))
  return [...new Set([...verdicts.keys(), ...bySubject.keys()])].flatMap((name) => {
    const [testCase, ...others] = casesOf(name, bySubject.get(name) ?? [], failures)
    return [{ ...testCase, skipped: testCase.skipped ?? verdicts.get(name) }, ...others]
  })
}

function applicationSuite(application: ApplicationResult, failures: Failures): Suite {
  const { name, environment, objects, findings, scenarios, assumptions } = application
  const unassigned = new Set(findings)
  const scenarioCases = scenarios.flatMap(({ scenario, skipped, workloads }): readonly TestCase[] => [
    ...(skipped ? [{ name: scenario, skipped }] : []),
    ...workloads.flatMap((outcome) => {
      const own = findings.filter(
        ({ rule, object }) => rule === scenarioRuleName(scenario) && object === outcome.workload,
      )
      for (const finding of own) unassigned.delete(finding)
      const [testCase, ...others] = casesOf(`${scenario}: ${outcome.workload}`, own, failures)
      const result = [SCENARIO_LEGEND, outcomeText(outcome), outcome.cause].filter(Boolean).join(': ')
      return [isDisrupted(outcome) ? { ...testCase, skipped: testCase.skipped ?? result } : testCase, ...others]
    }),
  ])
  const output = [...scenarioCoverageLines(scenarios), ...assumptions.map(assumptionText)].join('\n')
  return { name, cases: [...objectCases(objects, [...unassigned], failures), ...scenarioCases], output, environment }
}

function expectationCase(expectation: ExpectationResult, failure: string | undefined): TestCase {
  const { verdict, reason, onlyIf } = expectation
  const name = expectationTitle(expectation)
  if (verdict === 'broken') return { name, failure: failure ?? verdict }
  if (onlyIf) return { name, skipped: `It ${verdictWithCondition(expectation)}.` }
  return verdict === 'held' ? { name, output: reason } : { name, skipped: `Inconclusive: ${reason ?? verdict}` }
}

/** The errors of a Check belong to its broken expectation. If there is none, they get a case of their own. */
function checkSuite(check: CheckResult, failures: Failures): Suite {
  const { name, expectations, findings, assumptions, isWaived } = check
  const others = objectCases([], findings, failures)
  const isBroken = !isWaived && expectations.some(({ verdict }) => verdict === 'broken')
  const own = isBroken ? others.find((testCase) => testCase.name === `Check ${name}`) : undefined
  const cases = expectations.map((expectation) =>
    isWaived && expectation.verdict === 'broken'
      ? { name: expectationTitle(expectation), skipped: 'It is broken, and that was accepted.' }
      : expectationCase(expectation, own?.failure),
  )
  const output = [
    ...heldTrafficLines(check),
    ...faultCoverageLines(check),
    ...(check.triedPrograms ? [check.triedPrograms] : []),
    ...limitLines(check.limit),
    ...limitFailureLines(check.limit),
    ...assumptions.map(assumptionText),
  ].join('\n')
  return { name, cases: [...cases, ...others.filter((testCase) => testCase !== own)], output }
}

/** The findings of a search are in the cases of their objects. */
function searchSuite({ searches = [] }: Report): readonly Suite[] {
  const cases = searches.map((one) => ({
    name: searchTitle(one),
    [one.problem ? 'skipped' : 'output']: searchText(one),
  }))
  return cases.length > 0 ? [{ name: 'search-values', cases }] : []
}

/** Only present if the coverage keeps the run from passing, or if there is a remark on accepted findings, a version or a base. */
function coverageSuite(report: Report): readonly Suite[] {
  const { problem } = runVerdictOf(report)
  const accepted = acceptedText(report)
  const scope = checkScopeText(report)
  const output = [versionText(report), scope, ...leftOutLines(report), accepted].filter(Boolean).join('\n')
  const cases = [{ name: 'coverage', skipped: problem && `Inconclusive: ${problem}` }]
  return problem || accepted || scope || report.kubernetesVersion ? [{ name: 'coverage', cases, output }] : []
}

export function junit(whole: Report, exit: number): string {
  const report = withoutUnchanged(whole)
  const failures: Failures = { threshold: exceededThreshold(whole, exit) ?? {}, reported: new Set() }
  const names = uniqueNames(report.applications)
  const named = report.applications.map((one, index) => ({ ...one, name: names[index]! }))
  const applications = environmentsByImportance({ ...report, applications: named }).flatMap((one) => one.applications)
  const suites = [
    ...(report.findings.length > 0 ? [{ name: 'input', cases: objectCases([], report.findings, failures) }] : []),
    ...applications.map((application) => applicationSuite(application, failures)),
    ...report.checks.map((check) => checkSuite(check, failures)),
    ...searchSuite(whole),
    ...coverageSuite(whole),
  ]
  return junitXml(suites)
}
