/** `kubefold init`: drafts a self-contained Config from what a check assumes, and tries it. */

import { expectedObjectsIn } from './config/expected-objects.ts'
import { portRulesOf } from './config/port-rules.ts'
import { readConfig } from './config/read.ts'
import { type ConfigDraft, configTemplate } from './config/template.ts'
import { loadRevision } from './load/revision.ts'
import { NO_SECRETS } from './load/secrets/secrets.ts'
import type { Application } from './model/application.ts'
import type { FileTree } from './model/file-tree.ts'
import { type Finding, findingText } from './model/finding.ts'
import { titleOf } from './model/identity.ts'
import { indexManifests, type ManifestIndex } from './model/inventory.ts'
import type { ApplicationResult, Report } from './model/report.ts'
import { applicationOptionsOf, type RunOptions, revisionOptionsOf } from './options.ts'
import { checkApplications } from './plain-check/applications.ts'
import { allFindings } from './report/results/findings.ts'
import { checkSources } from './run.ts'

export interface TriedConfig {
  readonly draft: ConfigDraft
  readonly text: string
  /** The result of `kubefold check` with this Config. */
  readonly report: Report
  readonly errors: readonly Finding[]
}

/** Even for self-contained files, these rules only warn about a target that a working application may do without. */
const RULES_OF_MISSING_TARGETS = ['missing-object', 'unknown-service-address', 'closed-target-port']

/** An index reads manifests as typed objects, so it gets only those that passed validation. */
function validManifests({ manifests }: Application, { objects }: ApplicationResult): ManifestIndex {
  const valid = new Set(objects.map(({ object }) => object))
  return indexManifests(manifests.filter((manifest) => valid.has(titleOf(manifest))))
}

/** Reads the results of the applications, because the findings of a report have lost their causes to masking. */
function firstDraft(files: FileTree, options: RunOptions): ConfigDraft {
  const revision = loadRevision(files, revisionOptionsOf(options))
  const { applications, environment } = revision
  const resultsIf = (isSelfContained: boolean): readonly ApplicationResult[] =>
    checkApplications(applications, {
      ...applicationOptionsOf(revision, { ...options, isStatic: true }, NO_SECRETS),
      environment: { ...environment, config: { ...environment.config, isSelfContained } },
    })
  const assuming = resultsIf(false)
  return {
    expected: expectedObjectsIn(assuming, resultsIf(true)),
    portRules: portRulesOf(applications.map((application, index) => validManifests(application, assuming[index]!))),
    strictRules: RULES_OF_MISSING_TARGETS,
  }
}

function tryDraft(files: FileTree, options: RunOptions, path: string, draft: ConfigDraft): TriedConfig {
  const text = configTemplate(draft)
  const read = readConfig(text, path)
  if ('findings' in read) throw new Error(`the generated Config is invalid: ${findingText(read.findings[0]!)}`)
  const report = checkSources(files, { ...options, config: read.config })
  return { draft, text, report, errors: allFindings(report).filter(({ severity }) => severity === 'error') }
}

/**
 * @param options Those of a check without a Config.
 * @param path Where the Config will be saved.
 */
export function initialConfig(files: FileTree, options: RunOptions, path: string): TriedConfig {
  const draft = firstDraft(files, options)
  let best = tryDraft(files, options, path, draft)
  // The ports and the severities are kubefold's own choices, so they must not be why the first check fails.
  const strictRules = draft.strictRules.filter((rule) => !best.errors.some((error) => error.rule === rule))
  for (const relaxation of [{ strictRules }, { portRules: [] }]) {
    const relaxed = { ...best.draft, ...relaxation }
    if (best.errors.length === 0 || configTemplate(relaxed) === best.text) continue
    const tried = tryDraft(files, options, path, relaxed)
    if (tried.errors.length < best.errors.length) best = tried
  }
  return best
}
