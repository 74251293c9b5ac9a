/**
 * Audits one Check, for `--audit`. Nothing is simulated: each expectation is judged on the objects that a real cluster
 * or a dump has right now. For example, `always: deployments.all(d, d.spec.replicas >= 2)` is broken if a live
 * Deployment has one replica.
 *
 * The caller takes three steps. `loadAuditedCheck` reads the Check, `judgeCheck` judges it on an observed world and
 * says what is still to be read, and `auditResultOf` turns the outcomes into verdicts and findings.
 *
 * The variable `ready` covers the live objects that the manifests of the Check define. `can` answers from RBAC, and
 * does not know an authorization webhook. With `--context`, Secrets are never listed.
 *
 * Free text may be a copy of a Secret that was not read. So a violation shows `***` for a variable, an argument, an
 * annotation or the data of a ConfigMap, although the condition is judged on the real value.
 */
import { CLUSTER_ROLE_BINDINGS, CLUSTER_ROLES, ROLE_BINDINGS, ROLES } from '../../../apiserver/rbac.ts'
import type { World } from '../../../cluster/world.ts'
import { allNodes, isCallOf } from '../../../conditions/functions/syntax.ts'
import { type Lookup, lookupKey } from '../../../etcd/coverage.ts'
import { distinctBy } from '../../../std/lists.ts'
import { missingTypeFinding } from '../../deploy/apply/unknown-kind.ts'
import { type AuditGap, type AuditSource, describeAuditGap } from '../../findings/checks/audit-gap.ts'
import { checkBrokenRule } from '../../findings/checks/check-broken.ts'
import {
  checkInconclusiveRule,
  type EvidenceGap,
  inconclusiveReason,
} from '../../findings/checks/check-inconclusive.ts'
import { createFinding } from '../../findings/rule.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { CheckResult, ExpectationResult } from '../../model/results/check-result.ts'
import { allExpectationsOf, type Expectation, type ObjectExpectation } from '../file/check-file.ts'
import { checkNameOf, locatorFor, preventsRun, readCheck } from '../run-check.ts'
import { type CheckFlags, type FoundCheck, inputSourceOfCheck } from '../run-checks.ts'
import { violatingObjectOf } from '../verdicts/located-violations.ts'
import { verdictOf } from '../verdicts/verdicts.ts'
import { builtInLookupsOf } from './applied.ts'
import { asMomentExpectation, type MomentExpectation } from './decidable.ts'
import { type Judgement, judgeAtMoment, type Outcome, undecided } from './judge.ts'

export interface AuditedCheck {
  readonly manifest: Manifest
  readonly expectations: readonly {
    readonly written: Expectation | ObjectExpectation
    /** The same expectation if one moment can decide it, and otherwise the reason why it cannot. */
    readonly atMoment: MomentExpectation | AuditGap
  }[]
  /** The manifests of the Check. They are loaded only for the variable `ready`. */
  readonly manifests: readonly Manifest[]
  /** The problems of the Check and of those manifests. */
  readonly findings: readonly Finding[]
}

const readsReady = (atMoment: MomentExpectation | AuditGap): boolean =>
  'is' in atMoment && atMoment.condition.readsReady

export function loadAuditedCheck(files: FileTree, found: FoundCheck, flags: CheckFlags): AuditedCheck {
  const { manifest } = found
  const { check, findings } = readCheck(manifest)
  if (!check) return { manifest, expectations: [], manifests: [], findings }
  const expectations = allExpectationsOf(check).map((written) => ({
    written,
    atMoment: asMomentExpectation(check, written),
  }))
  if (!expectations.some(({ atMoment }) => readsReady(atMoment)))
    return { manifest, expectations, manifests: [], findings }
  const { own, load } = inputSourceOfCheck(files, found, flags)
  const loaded = check.manifests.length > 0 ? load(check.manifests) : own
  // A run notices a missing kind when it applies the manifest, but an audit applies nothing.
  const untyped = loaded.manifests.flatMap((one) => missingTypeFinding(one) ?? [])
  const problems = [...loaded.findings.filter(preventsRun), ...untyped]
  return {
    manifest,
    expectations: expectations.map((one) =>
      problems.length > 0 && readsReady(one.atMoment) ? { ...one, atMoment: { type: 'manifests-not-loaded' } } : one,
    ),
    manifests: loaded.manifests,
    findings: [...findings, ...problems],
  }
}

function asksAboutAccess(atMoment: MomentExpectation | AuditGap): boolean {
  const source = 'is' in atMoment && atMoment.condition.source
  return source && 'root' in source && allNodes(source.root).some((node) => isCallOf(node, 'can', 'permissions'))
}

/** The objects and lists to read before the first evaluation, which would otherwise ask for them one at a time. */
export const firstLookupsOf = ({ expectations, manifests }: AuditedCheck): readonly Lookup[] => [
  ...builtInLookupsOf(manifests),
  ...(expectations.some(({ atMoment }) => asksAboutAccess(atMoment))
    ? [ROLES, ROLE_BINDINGS, CLUSTER_ROLES, CLUSTER_ROLE_BINDINGS].map((resource) => ({ resource }))
    : []),
]

export const judgeCheck = ({ expectations, manifests }: AuditedCheck, world: World): readonly Judgement[] =>
  expectations.map(({ atMoment }) =>
    'is' in atMoment ? judgeAtMoment(atMoment, world, manifests) : { outcome: undecided(atMoment), unread: [] },
  )

const withDistinctLookups = (gap: AuditGap): AuditGap =>
  gap.type === 'unread' ? { ...gap, lookups: distinctBy(gap.lookups, lookupKey) } : gap

function verdictAndFindingOf(
  expectation: Expectation | ObjectExpectation,
  outcome: Outcome,
  location: FindingLocation,
  source: AuditSource,
): { readonly verdict: ExpectationResult; readonly finding?: Finding } {
  if (outcome.verdict === 'held') return { verdict: verdictOf(expectation, 'held', outcome.remarks.join('; ')) }
  if (outcome.verdict === 'broken') {
    const violations = outcome.cause.violations.map(violatingObjectOf)
    return {
      verdict: { ...verdictOf(expectation, 'broken'), ...(violations.length > 0 && { violations }) },
      finding: createFinding(checkBrokenRule, location, outcome.cause),
    }
  }
  const gap: EvidenceGap =
    outcome.verdict === 'undecided'
      ? { type: 'not-modelled', dependency: describeAuditGap(withDistinctLookups(outcome.gap), source) }
      : { type: 'unmatched-name', mismatch: outcome.mismatch }
  const cause = { ...gap, expectationName: expectation.name }
  return {
    verdict: verdictOf(expectation, outcome.verdict, inconclusiveReason(cause).message),
    finding: createFinding(checkInconclusiveRule, location, cause),
  }
}

/** @param judgements The result of `judgeCheck`. */
export function auditResultOf(check: AuditedCheck, judgements: readonly Judgement[], source: AuditSource): CheckResult {
  const { manifest, expectations, findings } = check
  const locate = locatorFor(manifest)
  const results = expectations.map(({ written }, index) =>
    verdictAndFindingOf(written, judgements[index]!.outcome, locate(written.path), source),
  )
  return {
    name: checkNameOf(manifest),
    place: manifest.place,
    runs: 0,
    isAudited: true,
    expectations: results.map(({ verdict }) => verdict),
    findings: [...findings, ...results.flatMap(({ finding }) => finding ?? [])],
    assumptions: [],
    linted: [],
  }
}
