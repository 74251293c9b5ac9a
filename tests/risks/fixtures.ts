/** Runs `kubefold risks` on files in memory, and the Checks that it saves. */

import { expect } from 'vitest'
import { parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check } from '../../cli/subcommands/check.ts'
import { withEdit } from '../../engine/check/fixes/patch/field-edits.ts'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { riskRuleName } from '../../engine/check/model/findings/risk-rule.ts'
import { titleOf } from '../../engine/check/model/objects/identity.ts'
import type { Risk } from '../../engine/check/model/risks/risk-report.ts'
import { findRisks, type RiskOptions } from '../../engine/check/risks/find-risks.ts'
import type { FoundRisks } from '../../engine/check/risks/search-risks.ts'
import { distinctChanges } from '../../engine/check/risks/trials/patches.ts'
import { isKnownRule } from '../../engine/check/rules/rule-names.ts'
import { checkFiles } from '../helpers/check-files.ts'

type Files = Readonly<Record<string, string>>

/** `files` has the manifests as `app.yaml`, and may have a `kubefold.yaml`. */
export async function risksIn(files: Files, more: Partial<RiskOptions> = {}): Promise<FoundRisks> {
  const findConfig = (): string | undefined => ('kubefold.yaml' in files ? 'kubefold.yaml' : undefined)
  const options = await optionsOf(parseFlags(check, ['.']), { files: memoryFiles(files, '/example'), findConfig })
  const found = findRisks(options.files, { ...options, ...more })
  for (const { type } of found.report.risks) expect(isKnownRule(riskRuleName(type)), `the rule of ${type}`).toBe(true)
  return found
}

/** `app.yaml` as the fixes of a risk were tried: within the patches, or else alone. */
export function fixedFiles(files: Files, found: FoundRisks, risk: Risk): Files {
  const own = found.fixes[found.report.risks.indexOf(risk)]!
  const isApart = risk.condition || own.some(({ needsDecision }) => needsDecision)
  const changes = distinctChanges(isApart ? own : found.patches.map(({ fix }) => fix))
  const edits = changes.filter((change) => change.type === 'set')
  const edited = readManifests(files['app.yaml']!, 'app.yaml').manifests.map((manifest) =>
    edits.filter(({ target }) => titleOf(target) === titleOf(manifest)).reduce(withEdit, manifest.object),
  )
  const added = changes.flatMap((change) => (change.type === 'add' ? [change.object] : []))
  return { ...files, 'app.yaml': [...edited, ...added].map((object) => JSON.stringify(object)).join('\n---\n') }
}

export async function verdictOfSavedCheck(files: Files, { instances: [instance] }: Risk): Promise<string | undefined> {
  const saved = { ...instance!.check, spec: { ...(instance!.check!.spec as object), manifests: ['app.yaml'] } }
  const report = await checkFiles({ ...files, 'check.yaml': JSON.stringify(saved) }, 'check.yaml', '--runs', '1')
  const [first] = report.checks[0]!.expectations
  return first && [first.verdict, ...(first.verdict === 'undecided' ? [first.reason] : [])].join(': ')
}

/** The saved Check of the risk is broken, and holds with its fix. */
export async function expectSavedCheckToProve(files: Files, found: FoundRisks, risk: Risk): Promise<void> {
  expect(await verdictOfSavedCheck(files, risk)).toBe('broken')
  expect(await verdictOfSavedCheck(fixedFiles(files, found, risk), risk)).toBe('held')
}
