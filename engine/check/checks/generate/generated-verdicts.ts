/**
 * Gives the expectations of a Check that have `generate` their verdicts and findings.
 *
 * The objects are sent after all steps, or before them with `after: deployed`, and the search for faults does not apply
 * to them. Each namespace gets a search of its own, which can take several seconds. A `held` verdict says how many
 * matching objects were tried.
 *
 * The verdict is `not reached` if no valid object makes `where` true, or if the namespace does not exist. No valid
 * objects can be built of a few kinds, such as CertificateSigningRequests and CustomResourceDefinitions.
 *
 * The verdict is `undecided` if a matching webhook or any Kyverno or Gatekeeper policy could change the answer. It is
 * also `undecided` if `refused` is `true` and no object is admitted even outside `where`, because the refusals may then
 * have another cause.
 */
import type { ServedKind } from '../../../api/schema.ts'
import { kindsIn } from '../../../apiserver/resources.ts'
import type { World } from '../../../cluster/world.ts'
import { schemaOfKind } from '../../../conditions/schema/field-schema.ts'
import { listObjects } from '../../../etcd/store.ts'
import { closestName } from '../../../std/did-you-mean.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { sum, unique } from '../../../std/lists.ts'
import { checkBrokenRule } from '../../findings/checks/check-broken.ts'
import { checkInconclusiveRule } from '../../findings/checks/check-inconclusive.ts'
import { describeGenerationGap, isNotReached, triedObjectsText } from '../../findings/checks/generated-objects.ts'
import { invalidCheckRule } from '../../findings/checks/invalid-check.ts'
import type { CheckFieldMistake } from '../../findings/checks/invalid-check-field.ts'
import { createFinding } from '../../findings/rule.ts'
import { POLICY_ENGINES } from '../../knowledge/policy-engines.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { groupOf, isBuiltIn, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { ExpectationResult } from '../../model/results/check-result.ts'
import { type CheckFile, type ObjectExpectation, writtenIndexOf } from '../file/check-file.ts'
import type { LocateInCheck } from '../file/locate.ts'
import { type Verdicts, verdictOf } from '../verdicts/verdicts.ts'
import { compileWhere } from './cel/where.ts'
import { EFFORT } from './search/explore.ts'
import { type AdmissionClaim, type ClaimResult, testClaim } from './test-claim.ts'

export interface GenerationContext {
  /** The cluster once the manifests are ready. */
  readonly deployed: World
  /** Undefined if the steps did not all take effect. */
  readonly afterSteps: () => World | undefined
  /** All that is known to be in the cluster, including the kinds that it does not serve. */
  readonly manifests: readonly Manifest[]
  readonly seed: number
  readonly locate: LocateInCheck
}

interface Judged {
  readonly verdict: ExpectationResult
  readonly finding?: Finding
}

/** `Pod`, `pods`, `pvc` or `Widget.example.com` */
const isNamed = ({ kind, plural, group, shortNames = [] }: ServedKind, text: string): boolean =>
  [kind.toLowerCase(), plural, ...shortNames].some((name) => [name, `${name}.${group}`].includes(text.toLowerCase()))

/** Any policy may refuse an admitted object, but only one that mutates can save a refused one. */
export function policyEnginesIn(manifests: readonly Manifest[]): AdmissionClaim['policyEngines'] {
  const productOf = (manifest: Manifest | undefined): string | undefined =>
    manifest &&
    POLICY_ENGINES.find(({ policies }) => policies.test(`${groupOf(manifest)}/${kindOf(manifest)}`))?.product
  const policies = manifests.filter(productOf)
  const mutating = policies.find(({ object }) => /"mutat(e"|ions)/.test(stringifyJson(object)))
  return { admitted: productOf(policies[0]), refused: productOf(mutating) }
}

const SYSTEM_NAMESPACES = ['kube-system', 'kube-public', 'kube-node-lease']

const namespacesIn = ({ server }: World): readonly string[] =>
  listObjects(server.store, 'namespaces').map(({ metadata }) => metadata.name)

/** `default`, those that the manifests define or use, and those that the steps create. The others came with the cluster or an add-on. */
function ownNamespaces(world: World, { deployed, manifests }: GenerationContext): readonly string[] {
  const written = new Set(manifests.map((one) => (isBuiltIn(one, 'Namespace') ? nameOf(one) : namespaceOf(one))))
  const others = namespacesIn(deployed).filter((name) => name !== 'default' && !written.has(name))
  return namespacesIn(world).filter((name) => !SYSTEM_NAMESPACES.includes(name) && !others.includes(name))
}

function testInNamespaces(world: World, claim: AdmissionClaim, context: GenerationContext): ClaimResult {
  const { kind, namespace: name } = claim
  if (!kind.namespaced) return testClaim(world, claim)
  const all = namespacesIn(world)
  if (name !== undefined && !all.includes(name))
    return { gap: { type: 'unknown-namespace', name, suggestion: closestName(name, all) } }
  const namespaces = name ? [name] : ownNamespaces(world, context)
  const results: ClaimResult[] = []
  for (const namespace of namespaces) {
    const result = testClaim(world, { ...claim, namespace })
    if ('counterexample' in result) return result
    results.push(result)
  }
  const undecided = results.find((result) => 'gap' in result && !isNotReached(result.gap))
  const tried = results.flatMap((result) => ('tried' in result ? result.tried : []))
  if (undecided || tried.length === 0) return undecided ?? results[0]!
  return {
    tried: {
      count: sum(tried.map(({ count }) => count)),
      kind: kind.kind,
      namespaces: name ? [] : tried.flatMap((one) => one.namespaces),
      untriedFields: unique(tried.flatMap(({ untriedFields }) => untriedFields)),
      omitsRejected: tried.some(({ omitsRejected }) => omitsRejected),
      celError: tried.find(({ celError }) => celError)?.celError,
      dependsOnUser: tried.some(({ dependsOnUser }) => dependsOnUser),
    },
  }
}

function judgeResult(expectation: ObjectExpectation, result: ClaimResult, locate: LocateInCheck): Judged {
  if ('tried' in result) {
    const { kind, count } = result.tried
    return { verdict: { ...verdictOf(expectation, 'held', triedObjectsText(result.tried)), saw: [{ kind, count }] } }
  }
  const { name: expectationName, text: expectationText, because: purpose, expected, path } = expectation
  if ('gap' in result) {
    const { gap } = result
    return {
      verdict: verdictOf(
        expectation,
        isNotReached(gap) ? 'not reached' : 'undecided',
        describeGenerationGap(gap).message,
      ),
      finding: createFinding(checkInconclusiveRule, locate(path), { type: 'generation-gap', expectationName, gap }),
    }
  }
  const cause = { ...result.counterexample, expectationName, expectationText, purpose, expected }
  return {
    verdict: verdictOf(expectation, 'broken'),
    finding: createFinding(checkBrokenRule, locate(path), { type: 'generated-object', ...cause }),
  }
}

function judge(expectation: ObjectExpectation, context: GenerationContext): Judged {
  const { locate, seed, manifests } = context
  const world = expectation.isBeforeSteps ? context.deployed : context.afterSteps()
  if (!world) return { verdict: verdictOf(expectation, 'undecided', 'the steps did not all take effect') }
  const invalid = (name: string, mistake: CheckFieldMistake): Judged => {
    const field = expectation.path.with(-1, name)
    return {
      verdict: verdictOf(expectation, 'undecided', 'the Check is invalid'),
      finding: createFinding(invalidCheckRule, locate(field), { type: 'misused-field', field, mistake }),
    }
  }
  const kinds = kindsIn(world.server.store).filter(({ verbs }) => verbs.includes('create') && verbs.includes('get'))
  const kind = kinds.find((one) => isNamed(one, expectation.kind))
  if (!kind) {
    const names = kinds.map((one) => one.kind)
    return invalid('generate', {
      type: 'invalid-generate',
      mistake: { type: 'unknown-kind', name: expectation.kind, suggestion: closestName(expectation.kind, names) },
    })
  }
  if (!kind.namespaced && expectation.namespace)
    return invalid('namespace', { type: 'invalid-generate', mistake: { type: 'not-namespaced', kind: kind.kind } })
  const where = compileWhere(expectation.where, schemaOfKind(kind))
  if (!('at' in where)) return invalid('where', where)
  const policyEngines = policyEnginesIn(manifests)
  const claim = { ...expectation, kind, where, seed, effort: EFFORT, policyEngines, allowsEphemeralContainers: true }
  return judgeResult(expectation, testInNamespaces(world, claim, context), locate)
}

/** Inserts the verdicts where their expectations were written. A text in place of the context says why the Check did not run. */
export function withGeneratedVerdicts<Outcome extends Verdicts>(
  verdicts: Outcome,
  { generated = [] }: CheckFile,
  context: GenerationContext | string,
): Outcome {
  const expectations = [...verdicts.expectations]
  const findings = [...verdicts.findings]
  for (const expectation of generated) {
    const { verdict, finding }: Judged =
      typeof context === 'string'
        ? { verdict: verdictOf(expectation, 'undecided', context) }
        : judge(expectation, context)
    expectations.splice(writtenIndexOf(expectation), 0, verdict)
    if (finding) findings.push(finding)
  }
  return { ...verdicts, expectations, findings }
}
