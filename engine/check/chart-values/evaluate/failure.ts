/** Decides which findings make a candidate fail, and gives each failure a key that identifies the same bug in other candidates. */

import { helmFailureOf } from '../../findings/helm/helm-render.ts'
import { apiErrorOf } from '../../findings/manifests/api-errors.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { impactOf, withDoubts } from '../../model/findings/grade.ts'
import { withoutChartValues } from '../../model/findings/stable-text.ts'
import { templateNameOf } from '../../model/findings/values-candidate.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** A finding that makes a candidate fail. */
export interface CandidateFailure {
  /** Names the same bug across candidates. */
  readonly key: string
  readonly finding: Finding
  /** The template of the object at fault, as a value for `onlyTemplates`. */
  readonly template?: string | undefined
  /** It shows only in a simulated cluster. */
  readonly needsSimulation?: true
}

/**
 * How strong the evidence against the chart is. A `bug` is reported with its severity, and a `suggestion` never fails the
 * run. An `expected` failure is what the settings ask for, and is not reported.
 */
export type Grade = 'bug' | 'suggestion' | 'expected'

/** The rules under which Helm or the API server refuses a release. */
const REJECTION_RULES: ReadonlySet<string> = new Set([
  'duplicate-object',
  'helm-render',
  'hook-failed',
  'invalid-manifest',
  'invalid-yaml',
  'not-an-object',
  'not-in-version',
  'unknown-kind',
])

/** Where a failure shows: in Helm, in its YAML output, in the validation of one object, or between the objects of a cluster. */
export type Stage = 'render' | 'output' | 'validation' | 'cluster'

const OUTPUT_RULES = ['duplicate-key', 'duplicate-object', 'namespace-override', 'unknown-kind']
const VALIDATION_RULES = ['api-warning', 'invalid-manifest', 'not-in-version', 'unknown-field', 'unknown-value']

export function stageOf({ rule }: Finding): Stage {
  if (rule === 'helm-render') return 'render'
  if (OUTPUT_RULES.includes(rule)) return 'output'
  return VALIDATION_RULES.includes(rule) ? 'validation' : 'cluster'
}

/** Whether the finding counts as a failure of the candidate that produced it. */
export function failsCandidate(finding: Finding): boolean {
  if (finding.severity === 'note' || finding.isInconclusive || finding.gap) return false
  if (apiErrorOf(finding)?.followsOtherErrors) return false
  // These depend on the cluster, and a chart may offer them.
  if (finding.rule === 'feature-gate' || finding.rule === 'deprecated-api') return false
  // Most warnings of the API server are advice. A repeated entry, such as an environment variable, replaces the earlier one.
  return finding.rule !== 'api-warning' || apiErrorOf(finding)?.isRepeated === true
}

/**
 * Returns the manifest that a finding is about. Of several objects with one name, only the first is validated, and the
 * last is the duplicate.
 */
export function failingManifest({ object, rule }: Finding, manifests: readonly Manifest[]): Manifest | undefined {
  const isSubject = (manifest: Manifest): boolean => object !== undefined && titleOf(manifest) === object
  return rule === 'duplicate-object' ? manifests.findLast(isSubject) : manifests.find(isSubject)
}

/** The name of an object changes with the values, so its kind and its template identify it. */
function failureOrigin(finding: Finding, manifests: readonly Manifest[]): string {
  const subject = failingManifest(finding, manifests)
  if (subject) return `${kindOf(subject)} ${subject.place.file}`
  // For invalid YAML, Helm gives a line of the output, which moves with the values.
  const hasOwnLine = finding.rule === 'helm-render' && !helmFailureOf(finding)?.error.isYamlError
  return hasOwnLine ? `${finding.place.file}:${finding.place.line}` : finding.place.file
}

/** One template often renders any kind of workload, and repeats a mistake in each probe. */
const INTERCHANGEABLE = /\b(?:Deployment|StatefulSet|DaemonSet|(?:startup|liveness|readiness)Probe)\b/g

const MAY_NEED_MORE: Doubt = {
  about: 'tried-values',
  reason: 'a user who sets these values may also supply what they need',
  hasEvidence: true,
}

/** Only what Helm or the API server refuses stays an error. Shard results hold digests of the key, so its form must not change. */
export function toCandidateFailure(finding: Finding, manifests: readonly Manifest[]): CandidateFailure {
  const { rule } = finding
  const isDoubtful = impactOf(finding) === 'error' && !REJECTION_RULES.has(rule)
  // An ignored value is identified by its path and its templates, which do not depend on the candidate.
  const pattern = rule === 'ignored-value' ? finding.message : withoutChartValues(finding.message)
  return {
    key: `${rule} ${failureOrigin(finding, manifests)} ${pattern}`.replace(INTERCHANGEABLE, ''),
    finding: withDoubts(finding, isDoubtful ? [MAY_NEED_MORE] : []),
    template: templateNameOf((failingManifest(finding, manifests) ?? finding).place.file),
  }
}

/** After an error, or without an object that it needs, a release would only fail again for the same cause. */
export const preventsSimulation = ({ finding }: CandidateFailure): boolean =>
  finding.severity === 'error' || finding.rule === 'missing-object'
