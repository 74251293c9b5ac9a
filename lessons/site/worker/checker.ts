/**
 * Tries checks, away from the page, which goes on drawing. Whoever has seen enough ends the worker: nothing in it is anybody's work.
 */

import { checkManifests } from '../../../engine/check/check-manifests.ts'
import { type Finding, headline, placeText } from '../../../engine/check/manifests/finding.ts'
import { type Manifest, readManifests } from '../../../engine/check/manifests/manifest.ts'
import { isCheck, readCheckFile } from '../../../engine/check/spec/check-file.ts'
import { type CheckResult, summarizeCheck } from '../../../engine/check/spec/result.ts'
import { runCheck } from '../../../engine/check/spec/run-check.ts'
import type { Shared } from '../../../engine/cluster/history.ts'
import '../../../engine/parts/index.ts'
import type { FileProblem } from './problems.ts'

export type CheckerOrder =
  /** Is it written as a check is? */
  { readonly id: number; readonly read: string } | { readonly id: number; readonly try: string }

/** What a finding says; where it stands can be jumped to. */
export interface Told extends FileProblem {
  readonly severity: Finding['severity']
  readonly because: readonly string[]
}

export interface Tried {
  readonly says: string
  readonly told: readonly Told[]
  readonly shared?: Shared
}

export type CheckerNews =
  | { readonly id: number; readonly problems: readonly FileProblem[] }
  | { readonly id: number; readonly done: number; readonly runs: number }
  | { readonly id: number; readonly tried: readonly Tried[] }

const FILE = 'check.yaml'
const SEED = 1

const toldOf = (finding: Finding): Told => ({
  line: finding.place.line,
  says: headline(finding),
  severity: finding.severity,
  because: finding.because ?? [],
})

const isMeant = ({ object }: Manifest): boolean => isCheck(object)

function problemsIn(text: string): readonly FileProblem[] {
  const { manifests, findings } = readManifests(text, FILE)
  const ofChecks = manifests.filter(isMeant).flatMap(({ object, placeOf }) => {
    const read = readCheckFile(object)
    return 'length' in read ? read.map(({ path, says }) => ({ line: placeOf(path).line, says })) : []
  })
  return [...findings.map(({ place, message }) => ({ line: place.line, says: message })), ...ofChecks]
}

const triedOf = (tried: CheckResult): Tried => ({
  says: summarizeCheck(tried),
  told: tried.findings.map(toldOf),
  ...(tried.shared && { shared: tried.shared }),
})

function plainlyTried(manifests: readonly Manifest[]): Tried {
  const { says, findings } = checkManifests(manifests, SEED)
  return { says, told: findings.map(toldOf) }
}

function tryAll(text: string, onRun: (done: number, runs: number) => void): readonly Tried[] {
  const { manifests, findings } = readManifests(text, FILE)
  const checks = manifests.filter(isMeant)
  const luggage = { manifests: manifests.filter((one) => !isMeant(one)), files: {}, findings: [] }
  if (findings.length > 0) return [{ says: placeText(findings[0]!.place), told: findings.map(toldOf) }]
  if (checks.length === 0 && manifests.length > 0) return [plainlyTried(manifests)]
  return checks.map((manifest) => triedOf(runCheck({ manifest, inputsOf: () => luggage, seed: SEED, onRun })))
}

const say = (news: CheckerNews): void => self.postMessage(news)

self.onmessage = ({ data }: MessageEvent<CheckerOrder>) => {
  const { id } = data
  if ('read' in data) say({ id, problems: problemsIn(data.read) })
  else say({ id, tried: tryAll(data.try, (done, runs) => say({ id, done, runs })) })
}
