/**
 * Generates a first Check for an application. It writes the inferred model of the application, and runs the Check,
 * so that it can leave out the parts with which the Check would be undecided.
 */
import type { JsonObject } from '../../std/json-value.ts'
import { unique } from '../../std/lists.ts'
import { joinWords } from '../../std/sentences.ts'
import { inferModel } from '../app-model/infer-model.ts'
import { readCheckFile } from '../checks/file/read-check.ts'
import { inputSource } from '../checks/inputs/input-source.ts'
import { inputsFor, type LoadedInputs } from '../checks/inputs/inputs.ts'
import { runCheck } from '../checks/run-check.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import type { BuiltImage } from '../model/applications/application.ts'
import type { SourceConfig } from '../model/applications/config.ts'
import type { Environment } from '../model/applications/environment.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { titleOf } from '../model/objects/identity.ts'
import { indexManifests } from '../model/objects/inventory.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { hasRollouts, type Workload } from '../model/objects/workload.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import type { ApplicationModel } from '../model/risks/application-model.ts'
import { isRestartable, type StarterCheck, starterCheckText } from './template.ts'

export interface StarterRequest {
  readonly files: FileTree
  /** Where the Check will be written. */
  readonly file: string
  readonly name: string
  /** Its paths are relative to the Check. */
  readonly sources: readonly SourceConfig[]
  readonly environment: Environment
  readonly builtImages: readonly BuiltImage[]
}

export interface Starter {
  readonly text: string
  readonly check: StarterCheck
  /** The parts that were left out, and why the Check was undecided with them. */
  readonly leftOut?: { readonly parts: readonly string[]; readonly reason: string }
  /** False if even the simplest Check is undecided, so that the cause is in the manifests. */
  readonly isDecided: boolean
  /** What the model of the application leaves out. */
  readonly modelNotes: readonly string[]
}

/** This keeps the runs quick. */
const MAX_RESTARTS = 3

const SEED = 1

/**
 * With one more for each workload, these runs usually try each kind of fault on each target. If they leave the Check
 * undecided, the whole search follows.
 */
const QUICK_RUNS = 16

const manifestOf = ({ file }: StarterRequest, check: StarterCheck): Manifest =>
  readManifests(starterCheckText(check), file).manifests[0]!

const emptyCheckOf = ({ name, sources }: StarterRequest): StarterCheck => ({
  name,
  sources,
  targets: [],
  restarted: [],
  rules: [],
  images: [],
  faults: [],
})

/** Loads `sources` as the Check will. */
export function inputsOfStarter(request: StarterRequest): LoadedInputs {
  const manifest = manifestOf(request, emptyCheckOf(request))
  const source = inputSource(request.files, manifest, [], { config: request.environment.config })
  return inputsFor(readCheckFile(manifest.object).check!, source)
}

/** A rule that only asks for a stand-in, or only keeps the model of an image, changes nothing. */
function imagesOf(
  { workloads, setup }: ApplicationModel,
  tested: readonly Workload[],
): Pick<StarterCheck, 'rules' | 'images'> {
  const containers = workloads.flatMap((workload) => workload.containers)
  const isEmpty = (rule: JsonObject): boolean =>
    containers.some((one) => one.rule === rule && one.knownFields.length === 0) &&
    Object.entries(rule).every(([key, value]) => key === 'match' || key === 'container' || value === false)
  const rules = setup.images.filter((rule) => !isEmpty(rule))
  const images = tested
    .flatMap(({ manifest }) => workloads.find(({ workload }) => workload === titleOf(manifest))!.containers)
    .flatMap(({ rule, isModelled }) => (isEmpty(rule) && !isModelled ? `${rule.match}` : []))
    .filter((match) => rules.every((rule) => !`${rule.match}`.startsWith(match.replace(/:\*$/, ''))))
  return { rules, images: unique(images) }
}

function fullCheckOf(empty: StarterCheck, model: ApplicationModel, { manifests }: LoadedInputs): StarterCheck {
  const index = indexManifests(manifests)
  const workloadNamed = (title: string | undefined) =>
    index.workloads.find(({ manifest }) => titleOf(manifest) === title)
  const workloads = model.workloads
    .map(({ workload }) => workloadNamed(workload)!)
    .filter((workload) => hasRollouts(workload) && workload.replicas > 0)
  const targets = model.setup.traffic.map((source) => ({
    source,
    workload: workloadNamed(model.entryPoints.find((entry) => entry.source === source.name)?.workload),
  }))
  const served = targets.flatMap(({ workload }) => (workload && workloads.includes(workload) ? workload : []))
  const tested = unique([...served, ...workloads]).slice(0, MAX_RESTARTS)
  const hasBudget = index.all('PodDisruptionBudget').length > 0
  // A drain leaves the Pods of a DaemonSet alone.
  const isDrainable = workloads.some(({ kind }) => kind !== 'DaemonSet')
  const faults = [...(workloads.length > 0 ? ['PodDeletion'] : []), ...(isDrainable ? ['NodeDrain'] : [])]
  return { ...empty, ...imagesOf(model, tested), targets, restarted: tested.filter(isRestartable), faults, hasBudget }
}

/** What is left out, in this order and in addition to the earlier parts, while the Check is undecided. */
const SIMPLIFICATIONS: readonly (readonly [string, (check: StarterCheck) => Partial<StarterCheck>])[] = [
  ['NodeDrain', ({ faults }) => ({ faults: faults.filter((kind) => kind !== 'NodeDrain') })],
  ['traffic', () => ({ targets: [] })],
  ['faults', () => ({ faults: [] })],
  ['steps', () => ({ restarted: [] })],
]

/** Undefined if an expectation is broken, or all have held. */
function whyUndecided({ expectations }: CheckResult): string | undefined {
  if (expectations.some(({ verdict }) => verdict === 'broken')) return undefined
  return expectations.find(({ verdict }) => verdict !== 'held')?.reason
}

export function generateStarter(request: StarterRequest): Starter {
  const { environment, builtImages } = request
  const empty = emptyCheckOf(request)
  const inputs = inputsOfStarter(request)
  const model = inferModel({ inputs, environment, builtImages, seed: SEED })
  const modelNotes = model.notes
  const whyCheckIsUndecided = (check: StarterCheck): string | undefined => {
    const manifest = manifestOf(request, check)
    const options = {
      manifest,
      inputsOf: () => inputs,
      seed: SEED,
      environment,
      isVerdictsOnly: true,
      keepsPlainStandIns: true,
    }
    const runs = QUICK_RUNS + indexManifests(inputs.manifests).workloads.length
    // The whole search runs only if the quick one is undecided.
    return whyUndecided(runCheck({ ...options, runs })) && whyUndecided(runCheck(options))
  }
  const full = fullCheckOf(empty, model, inputs)
  const minimal = { ...empty, rules: full.rules }
  const reason = whyCheckIsUndecided(full)
  if (reason === undefined || whyCheckIsUndecided(minimal) !== undefined)
    return { text: starterCheckText(full), check: full, isDecided: reason === undefined, modelNotes }
  let check = full
  const parts: string[] = []
  for (const [part, simplify] of SIMPLIFICATIONS) {
    const simpler = { ...check, ...simplify(check) }
    if (starterCheckText(simpler) === starterCheckText(check)) continue
    check = simpler
    parts.push(part)
    if (whyCheckIsUndecided(check) === undefined) break
  }
  return { text: starterCheckText(check), check, leftOut: { parts, reason }, isDecided: true, modelNotes }
}

/** What the user should know about a Check that leaves something out, or is not decided. */
export function starterNotes({ leftOut, isDecided, modelNotes }: Starter): readonly string[] {
  return [
    ...modelNotes,
    ...(leftOut
      ? [`It leaves out ${joinWords(leftOut.parts, 'and')}, because it was undecided: ${leftOut.reason}`]
      : []),
    ...(isDecided ? [] : ['It cannot be decided with these manifests yet. Its report says why.']),
  ]
}
