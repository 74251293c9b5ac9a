/** The trials of a Check. If its steps read files, a trial runs on the patched files, so that a step cannot apply the old ones again. */

import { lazy } from '../../../std/cache.ts'
import { type JsonValue, jsonListAt, jsonMapAt, withoutKey } from '../../../std/json-value.ts'
import { parseYaml } from '../../../std/yaml.ts'
import type { Advised } from '../../checks/advice/advise.ts'
import { changedStep, inputsWithChanges } from '../../checks/advice/changed-inputs.ts'
import { patchesOfCheck } from '../../checks/advice/check-patches.ts'
import type { CheckOptions } from '../../checks/check-options.ts'
import type { CheckFile } from '../../checks/file/check-file.ts'
import { readCheckFile } from '../../checks/file/read-check.ts'
import { secretsOfCheck } from '../../checks/inputs/check-secrets.ts'
import { inputsFor, type LoadedInputs, manifestsInSteps } from '../../checks/inputs/inputs.ts'
import { locatorFor, runCheck } from '../../checks/run-check.ts'
import {
  type CheckFlags,
  checkOptionsOf,
  checksIn,
  type FoundCheck,
  inputSourceOfCheck,
} from '../../checks/run-checks.ts'
import { decodeText } from '../../load/files/text.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import type { ObjectChange, Patch } from '../../model/applications/remedy.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { CheckResult, Counterexample } from '../../model/results/check-result.ts'
import { withChangedFiles } from '../patch/draft.ts'
import { editedFilesOf } from '../patch/edited-files.ts'
import { withEdit } from '../patch/field-edits.ts'
import { targetsIn } from '../remedies/catalogue.ts'
import { pathsInScope, type SubjectContext } from './application-subject.ts'
import { searchCheckRemedies } from './check-search.ts'
import { stepTestFor } from './disabled-steps.ts'
import { problemsOfCheck } from './problems.ts'
import type { SearchOutcome } from './search-outcome.ts'
import type { PatchScope, Subject } from './subject.ts'

export const checkId = (file: string, name: string | undefined): string => JSON.stringify([file, name])

function stepOf(text: string): JsonValue {
  const parsed = parseYaml(text)
  return parsed.ok ? parsed.value : null
}

/** The Check with the steps of the counterexample in place of its own steps and faults. */
function replayOf(manifest: Manifest, { steps, duration }: Counterexample): Manifest {
  const spec = {
    ...withoutKey(jsonMapAt(manifest.object, 'spec'), 'faults'),
    steps: steps.map(stepOf),
    ...(duration !== undefined && { duration: `${duration}ms` }),
  }
  return { ...manifest, object: { ...manifest.object, spec } }
}

function withChangedSteps(manifest: Manifest, changes: readonly ObjectChange[]): Manifest {
  const steps = jsonListAt(manifest.object, 'spec', 'steps').map((step) => changedStep(step, changes))
  return steps.length > 0
    ? { ...manifest, object: withEdit(manifest.object, { path: ['spec', 'steps'], value: steps }) }
    : manifest
}

function inputsOfFound(files: FileTree, found: FoundCheck, check: CheckFile, flags: CheckFlags): LoadedInputs {
  return inputsFor(check, inputSourceOfCheck(files, found, flags))
}

/** The Check is read again too, because its file may hold the manifests. */
function inputsAfter(
  files: FileTree,
  { path, manifest }: FoundCheck,
  check: CheckFile,
  flags: CheckFlags,
): LoadedInputs | undefined {
  const checks = checksIn([{ path, text: decodeText(files.read(path)) ?? '' }])
  const found = checks.find((one) => nameOf(one.manifest) === nameOf(manifest))
  return found && inputsOfFound(files, found, check, flags)
}

interface Trial {
  readonly inputs: LoadedInputs
  /** Those that `inputs` have. */
  readonly changes?: readonly ObjectChange[]
  readonly seed: number
  /** Replays this counterexample instead of the whole Check. */
  readonly only?: Counterexample | undefined
  /** The expectations that hold are also tried with the other ordinary programs. */
  readonly triesAllPrograms?: boolean
  /** With it, every violation is found and gets its tried advice, as in the report. */
  readonly onAdvice?: CheckOptions['onAdvice']
}

function runTrial(
  found: FoundCheck,
  flags: CheckFlags,
  { inputs, changes = [], seed, only, triesAllPrograms, onAdvice }: Trial,
): CheckResult {
  const { timeout, lints, environment, runs, stopAfter, isExhaustive } = flags
  const { manifest } = found
  return runCheck({
    manifest: withChangedSteps(only ? replayOf(manifest, only) : manifest, changes),
    inputsOf: () => inputs,
    seed,
    timeout,
    lints,
    suppliesMissingObjects: true,
    onAdvice,
    skippedRemedies: flags.skippedRemedies,
    skipsFixTrials: !onAdvice,
    keepsPlainStandIns: !triesAllPrograms,
    stopsAtFirstViolation: !onAdvice,
    scheduling: only ? {} : { stopAfter, isExhaustive },
    ...(environment && { environment }),
    ...(only ? { runs: 1, isVerdictsOnly: true } : runs !== undefined && { runs }),
  })
}

/** An invalid Check is no subject. */
export function checkSubjects(found: FoundCheck, flags: CheckFlags, context: SubjectContext): readonly Subject[] {
  const { files, onTrial } = context
  const { seed, environment } = flags
  const { check } = readCheckFile(found.manifest.object)
  const name = nameOf(found.manifest)
  if (!check || name === undefined) return []
  const inputs = inputsOfFound(files, found, check, flags)
  const { secrets } = secretsOfCheck(found.documents, inputs, environment?.existing ?? [], flags.secrets)
  const run = (trial: Trial): CheckResult => {
    onTrial(`Check ${name}`)
    return runTrial(found, flags, trial)
  }
  const inSteps = lazy(() => manifestsInSteps(check, inputs, found.path, locatorFor(found.manifest)))
  const patchesFor = (changes: readonly ObjectChange[], scope: PatchScope): readonly Patch[] =>
    patchesOfCheck(files, inputs, inSteps(), changes, (source) => ({
      ...source,
      checkedPaths: pathsInScope(context, source, scope),
      secrets,
    }))
  const stepsReadFiles = Object.keys(inputs.files).length > 0
  const inputsWith = (changes: readonly ObjectChange[]): LoadedInputs | undefined => {
    const edited = stepsReadFiles ? editedFilesOf(files, patchesFor(changes, 'shared')) : undefined
    if (edited) return inputsAfter(withChangedFiles(files, edited), found, check, flags)
    return inputsWithChanges(check, inputs, found.path, changes)?.inputs
  }
  const simulate = (changes: readonly ObjectChange[], trial: Omit<Trial, 'inputs'>): CheckResult | string => {
    const changed = inputsWith(changes)
    return changed
      ? run({ inputs: changed, changes, ...trial })
      : 'its steps read files, and the remedies cannot be made in those'
  }
  const rules = [...(check.images ?? []), ...(environment?.config ?? DEFAULT_CONFIG).images]
  const settings = { ...context.settings, images: rules }
  const asItIs = lazy(() => run({ inputs, seed }))
  const search = (): SearchOutcome => {
    const options = { ...checkOptionsOf(files, found, flags), inputsOf: () => inputs }
    const advised: Advised[] = []
    const before = run({ inputs, seed, onAdvice: (one) => advised.push(one) })
    const testSteps = stepTestFor(check, options, before.counterexample?.plan)
    return searchCheckRemedies({
      manifests: inputs.manifests,
      seed,
      onBest: (text) => context.onBest?.(secrets.mask(`Check ${name}: ${text}`)),
      settings: { ...settings, appliedInSteps: inSteps() },
      before,
      advised,
      simulate: (changes, trialSeed, only) => simulate(changes, { seed: trialSeed, only }),
      simulateAllPrograms: (changes) => simulate(changes, { seed, triesAllPrograms: true }),
      whyUntested: (changes) => testSteps(changes, inputsWith(changes)!),
    })
  }
  return [
    {
      type: 'check',
      name,
      id: checkId(found.manifest.place.file, name),
      contents: [inputs.manifests.map(({ object }) => object), inputs.files, inputs.findings.map(({ rule }) => rule)],
      secrets,
      targets: lazy(() => targetsIn(inputs.manifests, settings)),
      problems: () => problemsOfCheck(asItIs()),
      search,
      patchesFor,
    },
  ]
}
