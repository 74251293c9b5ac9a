/**
 * `kubefold init`, which writes a first `kubefold.yaml`. That Config records what is true of the manifests today, such as the Secrets
 * that they expect in the cluster and the ports of their images, so that a later mistake fails the check.
 *
 * The Config must not itself be the reason why the first check fails. So each draft is tried, by running `kubefold check` with it:
 * 1. `firstDraft` collects the strictest settings that the manifests suggest.
 * 2. `withNeededRelaxations` takes back those that cause errors.
 * 3. If errors remain and the input is one chart, the same is tried in the namespace that the chart's objects name.
 * 4. `withConfirmation` adds `confirm`, as far as that causes no further error.
 */

import { dnsLabel } from '../api/validate/formats.ts'
import { unique, uniqueSorted } from '../std/lists.ts'
import { expectedObjectsIn } from './config/expected-objects.ts'
import { largerNodesFor } from './config/larger-nodes.ts'
import { loadedImagesOf } from './config/loaded-images.ts'
import { MALFUNCTION_RULES, MALFUNCTIONS } from './config/malfunctions.ts'
import { hasConfiguredPorts, portRulesOf } from './config/port-rules.ts'
import { readConfig } from './config/read.ts'
import { type ConfigDraft, configTemplate } from './config/template.ts'
import { requiredLabels } from './deploy/setup/node-labels.ts'
import { placementOf } from './deploy/setup/placement.ts'
import { checkConditionalRule } from './findings/checks/check-conditional.ts'
import { loadRevision } from './load/revision.ts'
import { NO_SECRETS } from './load/secrets/secrets.ts'
import type { Application } from './model/applications/application.ts'
import type { FileTree } from './model/files/file-tree.ts'
import { parentOf, relative } from './model/files/paths.ts'
import { type Finding, findingText } from './model/findings/finding.ts'
import { impactOf } from './model/findings/grade.ts'
import { kindOf, namespaceInTitle, titleOf } from './model/objects/identity.ts'
import { indexManifests, type ManifestIndex } from './model/objects/inventory.ts'
import type { ApplicationResult, Report } from './model/results/report.ts'
import { applicationOptionsOf, type RunOptions, revisionOptionsOf } from './options.ts'
import { checkApplications } from './plain-check/applications.ts'
import { allFindings } from './report/results/findings.ts'
import { checkSources } from './run.ts'

interface TriedConfig {
  readonly draft: ConfigDraft
  readonly text: string
  /** The result of `kubefold check` with this Config. */
  readonly report: Report
  readonly errors: readonly Finding[]
}

export interface InitialConfig extends TriedConfig {
  /** The entries of `cluster.nodes` that remove errors. They are not in the text, because a huge request may be a mistake. */
  readonly neededNodes: readonly string[]
  /** The warnings that would be errors, had the Config not left their rules out of its severities. */
  readonly exempted: readonly Finding[]
}

interface FirstDraft {
  readonly draft: ConfigDraft
  readonly applications: readonly Application[]
  readonly indexes: readonly ManifestIndex[]
}

type ChartSource = NonNullable<ConfigDraft['source']>

/** Even for self-contained files, these rules only warn about a target that a working application may do without. */
const RULES_OF_MISSING_TARGETS = ['missing-object', 'no-endpoints', 'unknown-service-address', 'closed-target-port']

/** These compare the ports within the manifests, for containers that have no image rule. */
const RULES_OF_UNSTATED_PORTS = ['configured-port-mismatch', 'undeclared-target-port', 'unserved-probe-port']

function strictRulesFor(applications: readonly Application[]): readonly string[] {
  const kinds = unique(applications.flatMap(({ manifests }) => manifests.map(kindOf)))
  return [
    MALFUNCTIONS,
    checkConditionalRule.name,
    ...RULES_OF_MISSING_TARGETS,
    ...(kinds.some((kind) => /^(?:Cluster)?RoleBinding$/.test(kind)) ? ['missing-subject'] : []),
    ...(applications.some(({ type }) => type === 'kustomize') ? ['unlisted-file'] : []),
  ]
}

/** An index reads manifests as typed objects, so it gets only those that passed validation. */
function validManifests({ manifests }: Application, { objects }: ApplicationResult): ManifestIndex {
  const valid = new Set(objects.map(({ object }) => object))
  return indexManifests(manifests.filter((manifest) => valid.has(titleOf(manifest))))
}

const nodeLabelsOf = (index: ManifestIndex): readonly string[] =>
  index.workloads.flatMap((workload) => requiredLabels(placementOf(index, workload).requirements))

/**
 * Collects the strictest settings, from two static checks: one without a Config, and one as if the files were
 * self-contained. It reads the results of the applications and not a report, whose findings have lost their causes to
 * masking.
 */
function firstDraft(files: FileTree, options: RunOptions): FirstDraft {
  const revision = loadRevision(files, revisionOptionsOf(options))
  const { applications, environment } = revision
  const resultsIf = (isSelfContained: boolean): readonly ApplicationResult[] =>
    checkApplications(applications, {
      ...applicationOptionsOf(revision, { ...options, isStatic: true }, NO_SECRETS),
      environment: { ...environment, config: { ...environment.config, isSelfContained } },
    })
  const withoutConfig = resultsIf(false)
  const indexes = applications.map((application, index) => validManifests(application, withoutConfig[index]!))
  const loadedImages = loadedImagesOf(applications, indexes, environment)
  const draft = {
    expected: expectedObjectsIn(withoutConfig, resultsIf(true)),
    nodeLabels: uniqueSorted(indexes.flatMap(nodeLabelsOf)),
    loadedImages,
    portRules: portRulesOf(indexes, loadedImages),
    strictRules: [
      ...strictRulesFor(applications),
      ...(hasConfiguredPorts(indexes, loadedImages) ? RULES_OF_UNSTATED_PORTS : []),
    ],
  }
  return { draft, applications, indexes }
}

function tryDraft(files: FileTree, options: RunOptions, path: string, draft: ConfigDraft): TriedConfig {
  const text = configTemplate(draft)
  const read = readConfig(text, path)
  if ('findings' in read) throw new Error(`the generated Config is invalid: ${findingText(read.findings[0]!)}`)
  const report = checkSources(files, { ...options, config: read.config })
  return { draft, text, report, errors: allFindings(report).filter(({ severity }) => severity === 'error') }
}

/** The errors, and the warnings that would be errors but for a doubt. */
const possibleErrorsOf = ({ report }: TriedConfig): readonly Finding[] =>
  allFindings(report).filter((finding) => impactOf(finding) === 'error')

/** A way to make a draft less strict. It is kept only if it reduces the findings that `errorsOf` lists. */
interface Relaxation {
  readonly change: Partial<ConfigDraft>
  readonly errorsOf: (tried: TriedConfig) => readonly Finding[]
}

/**
 * Lists the ways to make the draft less strict. The ports, the labels and the severities are kubefold's own choices, so
 * they must not be why the first check fails.
 */
function relaxationsOf(first: TriedConfig): readonly Relaxation[] {
  const errorsOf = ({ errors }: TriedConfig): readonly Finding[] => errors
  const hasRule = (findings: readonly Finding[], rule: string): boolean => findings.some((one) => one.rule === rule)
  const strictRules = first.draft.strictRules.filter((rule) => !hasRule(first.errors, rule))
  const exemptRules = MALFUNCTION_RULES.filter((rule) => hasRule(possibleErrorsOf(first), rule))
  return [
    { change: { strictRules }, errorsOf },
    // Here, a warning also counts if only a doubt keeps it from being an error, because `confirm` may remove that
    // doubt.
    { change: { exemptRules }, errorsOf: possibleErrorsOf },
    { change: { portRules: [] }, errorsOf },
    { change: { nodeLabels: undefined }, errorsOf },
  ]
}

/** Tries the draft, and then each relaxation in turn, on top of those that have helped so far. */
function withNeededRelaxations(files: FileTree, options: RunOptions, path: string, draft: ConfigDraft): TriedConfig {
  let best = tryDraft(files, options, path, draft)
  for (const { change, errorsOf } of relaxationsOf(best)) {
    const relaxed = { ...best.draft, ...change }
    if (errorsOf(best).length === 0 || configTemplate(relaxed) === best.text) continue
    const tried = tryDraft(files, options, path, relaxed)
    if (errorsOf(tried).length < errorsOf(best).length) best = tried
  }
  return best
}

function exemptedFindingsOf({ draft, report }: TriedConfig, first: ConfigDraft): readonly Finding[] {
  const dropped = first.strictRules.filter((rule) => !draft.strictRules.includes(rule))
  const rules = [...dropped, ...(draft.exemptRules ?? [])]
  return allFindings(report).filter(({ rule, severity }) => severity === 'warning' && rules.includes(rule))
}

const asInConfig = (configPath: string, path: string): string => relative(parentOf(configPath), path) || '.'

/**
 * Adds `confirm`, which says that a path is deployed as kubefold reads it. Without that, a later mistake might only raise a question. The
 * whole folder is confirmed if that adds no error, and otherwise only the applications that stay free of errors.
 */
function withConfirmation(files: FileTree, options: RunOptions, path: string, tried: TriedConfig): TriedConfig {
  const confirming = (confirmed: readonly string[]): TriedConfig =>
    tryDraft(files, options, path, { ...tried.draft, confirmed })
  const isNoWorse = ({ errors }: TriedConfig): boolean => errors.length <= tried.errors.length
  const whole = confirming(['.'])
  if (isNoWorse(whole)) return whole
  const sound = whole.report.applications
    .filter((one) => files.stat(one.path) && one.findings.every((finding) => impactOf(finding) !== 'error'))
    .map((one) => asInConfig(path, one.path))
  const partial = sound.length > 0 ? confirming(unique(sound)) : tried
  return isNoWorse(partial) ? partial : tried
}

/**
 * If the only application is a chart that nothing in the repository installs, returns it with the namespace that its
 * own objects name. Undefined unless they name exactly one, apart from `default` and `kube-system`.
 */
function chartInOwnNamespace([application, ...others]: readonly Application[]): ChartSource | undefined {
  if (application?.type !== 'helm' || others.length > 0) return undefined
  const { path, manifests, installNamespace, deployedBy, evidence } = application
  if (installNamespace || deployedBy || evidence?.type === 'command') return undefined
  const named = unique(manifests.flatMap((manifest) => namespaceInTitle(titleOf(manifest)) ?? []))
  const [namespace, another] = named.filter((name) => name !== 'default' && name !== 'kube-system')
  return namespace && !another && dnsLabel(namespace).length === 0 ? { chart: path, namespace } : undefined
}

/**
 * Drafts a Config that makes later mistakes fail the check. It has these entries:
 * - `cluster.selfContained`, with the objects and classes that the files use but lack under `cluster.assume`. Any other
 *   missing object is then an error. A reference that looks like a mistake is not listed, so the check fails until the
 *   user corrects or lists it.
 * - `cluster.nodeLabels`, with the labels that the Pods require. A Pod that requires another one stays Pending.
 * - The severity `error` for `malfunctions` and for the rules of `strictRulesFor`, unless that alone would fail today.
 *   A rule of `malfunctions` that already warns gets `default`.
 * - `images[].listens` for each image without a model whose containers, probes and Services agree on its ports. If a
 *   variable or a flag sets a port, the lints that compare ports become errors instead.
 * - A rule for each image that seems to be loaded into the nodes by hand, such as `shop:v1`.
 *
 * An address that is built into an image cannot be seen, so a check still passes if that Service is renamed. The user
 * has to state it under `images[].needs`.
 *
 * @param options Those of a check without a Config.
 * @param path Where the Config will be saved.
 */
export function initialConfig(files: FileTree, options: RunOptions, path: string): InitialConfig {
  const { draft, applications, indexes } = firstDraft(files, options)
  let best = withNeededRelaxations(files, options, path, draft)
  const source = possibleErrorsOf(best).length > 0 && chartInOwnNamespace(applications)
  if (source) {
    const config = { ...options.config, sources: [{ ...source, values: [], set: [] }] }
    const moved = withNeededRelaxations(files, options, path, {
      ...firstDraft(files, { ...options, config }).draft,
      source: { ...source, chart: asInConfig(path, source.chart) },
    })
    if (possibleErrorsOf(moved).length < possibleErrorsOf(best).length) best = moved
  }
  best = withConfirmation(files, options, path, best)
  const nodes = best.errors.length > 0 ? largerNodesFor(indexes) : []
  const enlarged = { ...best.draft, nodes }
  // The inferred pools may exceed the limits of a Config.
  const isValid = nodes.length > 0 && 'config' in readConfig(configTemplate(enlarged))
  const helps = isValid && tryDraft(files, options, path, enlarged).errors.length < best.errors.length
  return { ...best, neededNodes: helps ? nodes : [], exempted: exemptedFindingsOf(best, draft) }
}
