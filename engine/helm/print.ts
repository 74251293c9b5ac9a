/**
 * Prints releases as text, JSON or YAML.
 *
 * Upstream: helm.sh/helm/v4/pkg/cmd (status.go, list.go, history.go), pkg/cli/output
 */
import { writeStdout } from '../kubectl/session.ts'
import { fail } from '../lang/go-template/errors.ts'
import { goQuote } from '../std/go-text.ts'
import { goJsonOf } from '../std/go-value.ts'
import type { JsonValue } from '../std/json-value.ts'
import { parseUnix } from '../std/time.ts'
import { formatYaml } from '../std/yaml.ts'
import type { HelmContext } from './context.ts'
import { formatTime } from './functions/dates.ts'
import { sourceText } from './manifests.ts'
import type { Release } from './storage.ts'

const FORMATS = ['table', 'json', 'yaml']

/** Prints structured data for `-o json` and `-o yaml`, otherwise the text. */
export function printAs(ctx: HelmContext, data: () => JsonValue, text: () => string): void {
  const format = ctx.flags.text('output')
  if (!FORMATS.includes(format))
    fail(`invalid argument ${goQuote(format)} for "-o, --output" flag: invalid format type`)
  if (format === 'table') writeStdout(ctx.session, text())
  else writeStdout(ctx.session, format === 'json' ? `${goJsonOf(data(), { keepOrder: true })}\n` : formatYaml(data()))
}

/** `Mon Jan  5 09:00:10 2026` */
export const formatAnsicTime = (timestamp: string): string =>
  formatTime('Mon Jan _2 15:04:05 2006', parseUnix(timestamp)!)

/** `2026-01-05 09:00:10.123 +0000 UTC` */
export const formatGoTime = (timestamp: string): string =>
  formatTime('2006-01-02 15:04:05.999 -0700 MST', parseUnix(timestamp)!)

export const chartName = ({ chart: { metadata } }: Release): string => `${metadata.name}-${metadata.version}`

function testsText({ hooks = [] }: Release): string {
  const tests = hooks.filter(({ events }) => events.includes('test'))
  if (tests.length === 0) return 'TEST SUITE: None\n'
  return tests
    .filter(({ last_run }) => last_run.started_at)
    .map(({ name, last_run: { started_at, completed_at, phase } }) => {
      const ended = completed_at ? formatAnsicTime(completed_at) : 'Mon Jan  1 00:00:00 0001'
      return `TEST SUITE:     ${name}\nLast Started:   ${formatAnsicTime(started_at!)}\nLast Completed: ${ended}\nPhase:          ${phase}\n`
    })
    .join('')
}

export interface ReleasePrintOptions {
  readonly resources?: string
  readonly withChart?: boolean
  readonly withoutNotes?: boolean
  readonly isDryRun?: boolean
  /** Extra text after the test results, used for values. */
  readonly extraText?: string
  readonly withManifest?: boolean
}

export function releaseText(release: Release, options: ReleasePrintOptions = {}): string {
  const { name, namespace, version, info, chart, hooks = [], manifest } = release
  const { metadata } = chart
  const heading = [
    `NAME: ${name}`,
    `LAST DEPLOYED: ${formatAnsicTime(info.last_deployed)}`,
    `NAMESPACE: ${namespace}`,
    `STATUS: ${info.status}`,
    `REVISION: ${version}`,
    ...(options.withChart
      ? [`CHART: ${metadata.name}`, `VERSION: ${metadata.version}`, `APP_VERSION: ${metadata.appVersion ?? ''}`]
      : []),
    `DESCRIPTION: ${info.description}`,
    ...(options.resources ? [`RESOURCES:\n${options.resources}`] : []),
  ]
  const manifestSection =
    options.withManifest || info.description === 'Dry run complete'
      ? `HOOKS:\n${hooks.map((hook) => sourceText(hook.path, hook.manifest)).join('')}MANIFEST:\n${manifest}\n`
      : ''
  const notes = info.notes && !options.withoutNotes ? `NOTES:\n${info.notes.trim()}\n` : ''
  return `${heading.join('\n')}\n${testsText(release)}${options.extraText ?? ''}${manifestSection}${notes}`
}

/** The release without its chart, for structured output. */
export const releaseData = ({ chart: _chart, ...release }: Release): JsonValue => release
