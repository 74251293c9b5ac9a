/** What came of a check, for people and for programs: which expectations held, and the story of the one that did not. */
import { keyFor } from '../../api/object.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import { formatDuration } from '../../std/duration.ts'
import { type Deployed, deploy, type Environment } from '../cluster/deploy.ts'
import { DEFAULT_CONFIG } from '../config/config.ts'
import { findLints } from '../lints/find.ts'
import type { Choice } from '../lints/lints.ts'
import type { Finding } from '../manifests/finding.ts'
import { type Manifest, readManifests } from '../manifests/manifest.ts'
import { type CheckFile, type FileProblem, readCheckFile } from './check-file.ts'
import type { CheckInputs, LoadedInputs } from './inputs.ts'
import { type CheckResult, isUnreached } from './result.ts'
import type { Done } from './run.ts'
import { type Broken, type Trials, tryCheck } from './search.ts'

const titleOf = (name: string): string => `Check ${name}`

// ---- the story of a run ----

/** As a step of a check has it. */
const deedText = (what: Done): string =>
  'run' in what
    ? `run: ${JSON.stringify(what.run)}`
    : `fault: ${what.fault}, on: ${what.on}, lasts: ${formatDuration(what.lasts)}`

/** What was done and went wrong, written as steps: a check that has them finds the same again without searching. */
function stepsOf(done: readonly Done[]): readonly string[] {
  let before = 0
  return done.map((one) => {
    const after = formatDuration(one.at - before)
    before = one.at
    return `  - {after: ${after}, ${deedText(one)}}`
  })
}

function story({ at, why, done, seed, expectation: { because } }: Broken): readonly string[] {
  return [
    ...(because ? [`because ${because}`] : []),
    `${formatDuration(at)} after everything was ready: ${why}`,
    ...(done.length > 0 ? [`with --seed ${seed}, after these steps:`, ...stepsOf(done)] : [`with --seed ${seed}`]),
  ]
}

// ---- a check that was tried ----

function verdictsOf({ expect }: CheckFile, { broken, reached }: Trials): CheckResult['expectations'] {
  return expect.map((expectation, index) => {
    const { says, because } = expectation
    const sentence = { says, ...(because && { because }) }
    if (broken) return { ...sentence, verdict: broken.expectation === expectation ? 'broken' : 'undecided' }
    return { ...sentence, verdict: reached[index]! > 0 ? 'held' : 'not reached' }
  })
}

function brokenFinding({ name }: CheckFile, { placeOf }: Manifest, broken: Broken): Finding {
  const { path, says } = broken.expectation
  const message = `this is broken: ${says}`
  return { severity: 'error', place: placeOf(path), object: titleOf(name), message, because: story(broken) }
}

/** An expectation that nothing could have broken has told nobody anything. */
const unreachedFindings = (
  { name, expect }: CheckFile,
  { placeOf }: Manifest,
  expectations: CheckResult['expectations'],
): readonly Finding[] =>
  expect
    .filter((_expectation, index) => isUnreached(expectations[index]!))
    .map(({ path, says }) => ({
      severity: 'warning',
      place: placeOf(path),
      object: titleOf(name),
      message: `no run gave an occasion for this, so nothing is known of it: ${says}`,
    }))

type Verdicts = Omit<CheckResult, 'linted' | 'assumptions'>

function tried(check: CheckFile, manifest: Manifest, trials: Trials): Verdicts {
  const { broken, runs } = trials
  const expectations = verdictsOf(check, trials)
  const about = { name: check.name, place: manifest.place, runs, expectations }
  if (!broken) return { ...about, findings: unreachedFindings(check, manifest, expectations) }
  return { ...about, findings: [brokenFinding(check, manifest, broken)], shared: broken.shared }
}

// ---- a check that could not be tried ----

function unreadable({ object, place, placeOf }: Manifest, problems: readonly FileProblem[]): CheckResult {
  const name = String((object.metadata as { readonly name?: string } | undefined)?.name ?? 'without a name')
  const findings = problems.map(
    ({ path, says }): Finding => ({
      severity: 'error',
      place: placeOf(path),
      object: titleOf(name),
      message: says,
    }),
  )
  return { name, place, runs: 0, expectations: [], findings, assumptions: [], linted: [] }
}

function neverBegun({ name, expect }: CheckFile, { place }: Manifest, findings: readonly Finding[]): Verdicts {
  const message = 'it was not tried, because not everything that it needs became ready'
  return {
    name,
    place,
    runs: 0,
    expectations: expect.map(({ says }) => ({ says, verdict: 'undecided' })),
    findings: [...findings, { severity: 'error', place, object: titleOf(name), message }],
  }
}

// ---- trying ----

export interface Trying {
  readonly manifest: Manifest
  readonly inputsOf: (check: CheckFile) => LoadedInputs
  readonly seed: number
  readonly environment?: Environment
  /** Instead of what the check says. */
  readonly runs?: number
  /** Before what the check says. */
  readonly lints?: Choice
  readonly onRun?: (done: number, runs: number) => void
}

/** Clusters by their seed: each is made ready once. */
function beginnings(
  check: CheckFile,
  { manifests, files }: CheckInputs,
  environment: Environment,
): (seed: number) => Deployed {
  const { preset, addOns } = check
  const later = Object.entries(files).flatMap(([path, text]) => readManifests(text, path).manifests)
  const known = new Map<number, Deployed>()
  return (seed) => {
    const prepared = known.get(seed) ?? deploy(manifests, { environment, seed, preset, addOns, files, later })
    known.set(seed, prepared)
    return prepared
  }
}

/** Reads a check and tries it, as far as it can be read and its cluster gets ready. */
export function runCheck(trying: Trying): CheckResult {
  const { manifest, inputsOf, seed, lints = {}, environment = { config: DEFAULT_CONFIG, existing: [] } } = trying
  const check = readCheckFile(manifest.object)
  if ('length' in check) return unreadable(manifest, check)
  const luggage = inputsOf(check)
  const begin = beginnings(check, luggage, environment)
  const { world, applied, assumptions } = begin(seed)
  const verdicts = tryReady(check, luggage, begin, trying)
  return {
    ...verdicts,
    findings: [...findLints({ world, applied }, [environment.config.lints, lints, check.lints]), ...verdicts.findings],
    assumptions,
    linted: luggage.manifests.map(({ place }) => place.file),
  }
}

function tryReady(
  check: CheckFile,
  luggage: LoadedInputs,
  begin: (seed: number) => Deployed,
  { manifest, seed, runs = check.runs, onRun }: Trying,
): Verdicts {
  const { readyAfter, findings } = begin(seed)
  const isRefused = findings.some(({ severity }) => severity === 'error')
  if (readyAfter === undefined || isRefused) return neverBegun(check, manifest, [...luggage.findings, ...findings])
  const initialState = (of: number) => ({
    ...begin(of),
    applied: begin(of).applied.map(({ served, object }) => ({
      resource: resourceNameOf(served),
      key: keyFor(object.metadata.namespace, object.metadata.name),
    })),
  })
  return tried(
    check,
    manifest,
    tryCheck({ check, begin: initialState, runs, seed, onRun: (done) => onRun?.(done, runs) }),
  )
}
