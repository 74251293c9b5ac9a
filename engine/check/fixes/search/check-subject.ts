/** The trials of a Check. If its steps read files, a trial runs on the patched files, so that a step cannot apply the old ones again. */

import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { lazy } from '../../../std/cache.ts'
import { type JsonValue, jsonMapAt, withoutKey } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { decodeText } from '../../load/files/text.ts'
import type { CheckResult, Counterexample } from '../../model/check-result.ts'
import { DEFAULT_CONFIG } from '../../model/config.ts'
import type { FileTree } from '../../model/file-tree.ts'
import { nameOf, titleOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import { changedManifestOf, type ObjectChange, type Patch } from '../../model/remedy.ts'
import type { CheckFile } from '../../specs/file/check-file.ts'
import { readCheckFile } from '../../specs/file/read-check.ts'
import { secretsOfCheck } from '../../specs/inputs/check-secrets.ts'
import { inputsFor, type LoadedInputs, manifestsInSteps } from '../../specs/inputs/inputs.ts'
import { runCheck } from '../../specs/run-check.ts'
import {
  type CheckFlags,
  checkOptionsOf,
  checksIn,
  type FoundCheck,
  inputSourceOfCheck,
} from '../../specs/run-checks.ts'
import { withChangedFiles } from '../patch/draft.ts'
import { patchFor } from '../patch/patch-for.ts'
import { withChanges } from '../patch/with-changes.ts'
import { targetsIn } from '../remedies/catalogue.ts'
import { pathsInScope, type SubjectContext } from './application-subject.ts'
import { type CheckSearch, searchCheckRemedies } from './check-search.ts'
import { stepTestFor } from './disabled-steps.ts'
import { editedFilesOf } from './edited-files.ts'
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

const withoutImages = (manifest: Manifest): Manifest => ({
  ...manifest,
  object: { ...manifest.object, spec: withoutKey(jsonMapAt(manifest.object, 'spec'), 'images') },
})

/** A step that applies another version of a workload takes the remedies away again, even if the Check holds until then. */
function withCopyCaveats(outcome: SearchOutcome, check: CheckFile, inputs: LoadedInputs, path: string): SearchOutcome {
  const inSteps = manifestsInSteps(check, inputs, path)
  // The objects of a here-document have the Check's own path.
  const isCopy = ({ place }: Manifest, original: string): boolean => place.file !== original || place.file === path
  const remedies = outcome.remedies.map((remedy) => {
    const [original] = remedy.changes.map(changedManifestOf)
    if (!original) return remedy
    const { place } = original
    const copies = inSteps.filter((one) => titleOf(one) === remedy.workload && isCopy(one, place.file))
    const files = unique(copies.map((one) => one.place.file)).join(', ')
    const caveat = `A step applies another version of ${remedy.workload} from ${files}. Make the same changes there.`
    return copies.length > 0 ? { ...remedy, caveat } : remedy
  })
  return { ...outcome, remedies }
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
  readonly seed: number
  /** Replays this counterexample instead of the whole Check. */
  readonly only?: Counterexample | undefined
  /** Replaces the image rules of the Check and the Config. */
  readonly images?: readonly ImageRule[] | undefined
}

function runTrial(found: FoundCheck, flags: CheckFlags, { inputs, seed, only, images }: Trial): CheckResult {
  const { timeout, lints, environment, runs, stopAfter, isExhaustive } = flags
  const config = environment?.config ?? DEFAULT_CONFIG
  const manifest = images ? withoutImages(found.manifest) : found.manifest
  return runCheck({
    manifest: only ? replayOf(manifest, only) : manifest,
    inputsOf: () => inputs,
    seed,
    timeout,
    lints,
    suppliesMissingObjects: true,
    skipsFixTrials: true,
    stopsAtFirstViolation: true,
    scheduling: only ? {} : { stopAfter, isExhaustive },
    ...(environment && { environment }),
    ...(images && { environment: { existing: [], ...environment, config: { ...config, images } } }),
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
  const patchesFor = (changes: readonly ObjectChange[], scope: PatchScope): readonly Patch[] => {
    const sourceOf = (change: ObjectChange): number =>
      inputs.applications?.findIndex(({ manifests }) => manifests.includes(changedManifestOf(change))) ?? -1
    return unique(changes.map(sourceOf)).map((index) => {
      const own = changes.filter((change) => sourceOf(change) === index)
      const source = inputs.applications?.[index] ?? { manifests: inputs.manifests }
      return patchFor(files, { ...source, checkedPaths: pathsInScope(context, source, scope), secrets }, own)
    })
  }
  const stepsReadFiles = Object.keys(inputs.files).length > 0
  const inputsWith = (changes: readonly ObjectChange[]): LoadedInputs | undefined => {
    const inMemory = { ...inputs, manifests: withChanges(inputs.manifests, changes) }
    const edited = stepsReadFiles ? editedFilesOf(files, patchesFor(changes, 'shared')) : undefined
    if (edited) return inputsAfter(withChangedFiles(files, edited), found, check, flags)
    return stepsReadFiles ? undefined : inMemory
  }
  const simulate: CheckSearch['simulate'] = (changes, trialSeed, only, images) => {
    const changed = inputsWith(changes)
    return changed
      ? run({ inputs: changed, seed: trialSeed, only, images })
      : 'its steps read files, and the remedies cannot be made in those'
  }
  const rules = [...(check.images ?? []), ...(environment?.config ?? DEFAULT_CONFIG).images]
  const settings = { ...context.settings, images: rules }
  const asItIs = lazy(() => run({ inputs, seed }))
  const search = (): SearchOutcome => {
    const options = { ...checkOptionsOf(files, found, flags), inputsOf: () => inputs }
    const testSteps = stepTestFor(check, options, asItIs().counterexample?.plan)
    const outcome = searchCheckRemedies({
      manifests: inputs.manifests,
      seed,
      onBest: (text) => context.onBest?.(secrets.mask(`Check ${name}: ${text}`)),
      settings: { ...settings, appliedInSteps: manifestsInSteps(check, inputs, found.path) },
      before: asItIs(),
      images: rules,
      timedInSteps: check.steps.flatMap((step) => ('image' in step && step.startup !== undefined ? step.image : [])),
      simulate,
      whyUntested: (changes) => testSteps(changes, inputsWith(changes)!),
    })
    return withCopyCaveats(outcome, check, inputs, found.path)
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
