/** Runs `kubefold risks new --base old --fail-on outage` on the mutants of one application, in this process and without trials of fixes. */

import { EXIT, parseFlags } from '../../cli/arguments/command.ts'
import { optionsOf } from '../../cli/check/run-options.ts'
import { check } from '../../cli/subcommands/check.ts'
import type { Batch, Executor } from '../../engine/check/model/executor.ts'
import { memoryFiles } from '../../engine/check/model/files/file-tree.ts'
import { headline } from '../../engine/check/model/findings/finding.ts'
import { riskRuleName } from '../../engine/check/model/findings/risk-rule.ts'
import { applyMutation } from '../../engine/check/mutations/mutation.ts'
import { listMutations } from '../../engine/check/mutations/mutations.ts'
import { verdictOfRisks } from '../../engine/check/report/risks/verdict.ts'
import { findAllRisks, type RiskOptions } from '../../engine/check/risks/find-risks.ts'
import { loadRiskChange } from '../../engine/check/risks/load-change.ts'
import type { Outcome } from '../../engine/check/risks/run/outcome.ts'
import { resolvedOptions } from '../../engine/check/run.ts'
import type { JsonObject } from '../../engine/std/json-value.ts'
import { type ClassifiedMutation, classifyWeakenings, sampleByKind } from './gate-mutations.ts'
import { type Files, revisionFiles, type TrialOptions } from './mutant-trial.ts'

export interface GateResult {
  readonly exit: number
  /** Why it did not pass. */
  readonly reasons: readonly string[]
  /** The workloads whose single replica is accepted. */
  readonly accepted: readonly string[]
}

export interface GatedMutant extends ClassifiedMutation, GateResult {
  readonly isHarmless: boolean
  readonly files: Files
}

export interface GateTrial {
  readonly original: GateResult
  readonly weakenings: readonly ClassifiedMutation[]
  readonly mutants: readonly GatedMutant[]
}

type GateOptions = Pick<TrialOptions, 'seed' | 'breaking' | 'harmless' | 'types'> & Pick<RiskOptions, 'families'>

const CONFIG = 'kubefold.yaml'

async function runGate(files: Files, args: readonly string[], more: Partial<RiskOptions>): Promise<GateResult> {
  const flags = parseFlags(check, CONFIG in files ? [...args, '--config', CONFIG] : args)
  const options = await optionsOf(flags, { files: memoryFiles(files, '/mutant'), findConfig: () => undefined })
  const resolved = { ...options, ...resolvedOptions(options.files, options) }
  const { run } = findAllRisks(options.files, {
    ...resolved,
    ...more,
    loadChange: loadRiskChange,
    skipsFixTrials: true,
  })
  const { exit, failingRisks } = verdictOfRisks(run, { type: 'outage' })
  const { findings, untested = [], accepted = [] } = run.reports[0]!
  const risks = failingRisks.flatMap(({ type, instances }) =>
    instances.map(({ object, effect, trigger }) => `${riskRuleName(type)} of ${object}: ${effect} when ${trigger}`),
  )
  return {
    exit,
    reasons: [...risks, ...[...findings, ...untested].map(headline)],
    accepted: accepted
      .filter(({ rule }) => rule === riskRuleName('single-replica'))
      .flatMap(({ object }) => object ?? []),
  }
}

/** Computes only the outcomes that `known` lacks, and adds them. Batch 0 is the examined revision, and batch 1 its base. */
const rememberingExecutor = (known: readonly Outcome[][], isLast?: (outcome: Outcome) => boolean): Executor => ({
  *results<Result>({ id, count, compute }: Batch<Result>) {
    const outcomes = known[id]!
    for (let index = 0; index < count; index++) {
      const outcome = outcomes[index] ?? (compute(index) as Outcome)
      outcomes[index] = outcome
      yield [index, outcome as Result] as const
      if (isLast?.(outcome)) return
    }
  },
})

const certainCausesOf = ({ result, symptoms }: Outcome): readonly string[] =>
  result.condition ? [] : symptoms.map(({ suspects: [first] }) => `${first?.type} ${first?.object}`)

/** Further experiments cannot make a failed gate pass, so it is first asked about those up to the first new cause. */
async function gateMutant(files: Files, base: Outcome[], { families }: GateOptions): Promise<GateResult> {
  const args = ['new', '--base', 'old']
  const outcomes: Outcome[] = []
  const oldCauses = new Set(base.flatMap(certainCausesOf))
  const hasNewCause = (outcome: Outcome): boolean => certainCausesOf(outcome).some((cause) => !oldCauses.has(cause))
  const early = await runGate(files, args, { families, executor: rememberingExecutor([outcomes, base], hasNewCause) })
  if (early.exit === EXIT.failed || !outcomes.some(hasNewCause)) return early
  return runGate(files, args, { families, executor: rememberingExecutor([outcomes, base]) })
}

/** An original that does not pass the gate gets no mutants. `config` is the text of its Config. */
export async function runGateTrial(
  objects: readonly JsonObject[],
  config: string | undefined,
  options: GateOptions,
): Promise<GateTrial> {
  const { seed, types, families } = options
  const filesWith = (changed: readonly JsonObject[]): Files => ({
    ...revisionFiles(objects, changed),
    ...(config !== undefined && { [CONFIG]: config }),
  })
  const base: Outcome[] = []
  const original = await runGate(filesWith(objects), ['old'], { families, executor: rememberingExecutor([base]) })
  if (original.exit !== EXIT.ok) return { original, weakenings: [], mutants: [] }
  const weakenings = classifyWeakenings(objects, original.accepted)
  const harmless = listMutations(objects, seed)
    .filter(({ isBreaking }) => !isBreaking)
    .map((mutation): ClassifiedMutation => ({ mutation, kind: mutation.type }))
  const isWanted = ({ kind }: ClassifiedMutation): boolean => !types || types.test(kind)
  const sample = [
    ...sampleByKind(weakenings.filter(isWanted), seed, options.breaking),
    ...sampleByKind(harmless.filter(isWanted), seed, options.harmless),
  ]
  const mutants: GatedMutant[] = []
  for (const chosen of sample) {
    const files = filesWith(applyMutation(objects, chosen.mutation))
    mutants.push({
      ...chosen,
      ...(await gateMutant(files, base, options)),
      isHarmless: harmless.includes(chosen),
      files,
    })
  }
  return { original, weakenings, mutants }
}
