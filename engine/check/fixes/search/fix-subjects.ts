/**
 * Fixes the failed applications and Checks one after another, each on the files as the earlier fixes leave them. A
 * patch of files is kept only if everything that it changes, loaded again from the patched files, has no new problem, and
 * the catalogue allows the change for every workload that it reaches. A
 * subject is one such application or Check, and its remedies are the changes, such as a second replica, with which it
 * passes.
 */
import { jsonEquals } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { formatYaml } from '../../../std/yaml/format.ts'
import { maskCredentials } from '../../load/secrets/credentials.ts'
import type { FileTree } from '../../model/file-tree.ts'
import type { Fix, FixSearch, ShownPatch, Unfixed } from '../../model/fix-result.ts'
import type { FileChange, Patch } from '../../model/remedy.ts'
import type { Secrets } from '../../model/secrets.ts'
import { maskResult } from '../../report/mask/mask-results.ts'
import { diffOf } from '../patch/diff.ts'
import { withChangedFiles } from '../patch/draft.ts'
import { editedFilesOf, inSequence, whyNotWritable } from './edited-files.ts'
import { newProblems, problemOfFinding, problemText } from './problems.ts'
import {
  getsSecondReplica,
  objectionOf,
  type ReachedWorkload,
  reachedTitleOf,
  reachedWorkloads,
} from './reached-workloads.ts'
import { changesOf, type SearchOutcome, seedsFrom } from './search-outcome.ts'
import type { Subject, Subjects } from './subject.ts'

export interface FailedSubject extends Pick<Subject, 'type' | 'name' | 'id'> {
  /** The scenarios or expectations that failed. */
  readonly failing: readonly string[]
  /** The keys of the problems that the user has accepted. */
  readonly accepted: ReadonlySet<string>
}

export interface FixOptions {
  readonly files: FileTree
  readonly seed: number
  readonly failed: readonly FailedSubject[]
  readonly load: (files: FileTree) => Subjects
}

export interface FoundFixes {
  readonly search: FixSearch
  /** The fix of each subject, by its id. */
  readonly fixesById: ReadonlyMap<string, Fix>
  /** What all fixes together change. The texts are not masked. */
  readonly edits: readonly FileChange[]
  /** The workloads that the edits give a second replica, each with its application or overlay. */
  readonly secondReplicas: readonly string[]
}

const MAX_SUBJECTS = 20

type State = Subjects & Pick<FoundFixes, 'edits' | 'secondReplicas'>

export function shownPatches(patch: Patch, secrets: Secrets): readonly ShownPatch[] {
  const linesOf = (text: string): readonly string[] => text.replace(/\n$/, '').split('\n')
  const diffLines = (changes: readonly FileChange[]): readonly string[] =>
    changes.flatMap((change) => linesOf(diffOf(change, secrets)))
  if (patch.type === 'files') return [{ type: 'files', lines: diffLines(patch.files) }]
  if (patch.type === 'values')
    return [
      { type: 'values', lines: maskCredentials(linesOf(secrets.mask(formatYaml(patch.values)))), chart: patch.chart },
    ]
  const { objects, reason, partialValues, templateEdits } = patch
  return [
    ...(partialValues ? shownPatches({ type: 'values', ...partialValues }, secrets) : []),
    { type: 'rendered', lines: templateEdits ?? diffLines(objects), reason: secrets.mask(reason) },
  ]
}

/** An unchanged subject keeps the results that it has. Its patches must be made for the new files all the same. */
function withKnownResults(loaded: Subjects, previous: Subjects): Subjects {
  const subjects = loaded.subjects.map((subject) => {
    const old = previous.subjects.find(({ id }) => id === subject.id)
    return old && jsonEquals(old.contents, subject.contents) ? { ...subject, problems: old.problems } : subject
  })
  return { ...loaded, subjects }
}

/** Why the patched files are not as good as the trial promised. */
function objectionTo(
  after: Subjects,
  before: Subjects,
  fixed: Subject,
  { remaining }: SearchOutcome,
): string | undefined {
  const [ofInput] = newProblems(after.findings.map(problemOfFinding), before.findings.map(problemOfFinding))
  if (ofInput) return `the patched files have a new problem: ${problemText(ofInput)}`
  if (!after.subjects.some(({ id }) => id === fixed.id)) return 'the patched files no longer define it'
  for (const subject of after.subjects) {
    const old = before.subjects.find(({ id }) => id === subject.id)
    // If the patch has not changed the fixed subject, it still has its failures.
    if (old?.problems === subject.problems && subject.id !== fixed.id) continue
    const [added] = newProblems(subject.problems(), subject.id === fixed.id ? remaining : (old?.problems() ?? []))
    if (added) return `with the patched files, ${subject.name} has a new problem: ${problemText(added)}`
  }
  return undefined
}

function rejected(outcome: SearchOutcome, { name }: Subject, reason: string): SearchOutcome {
  const failing = unique(outcome.effects.map((one) => (one.type === 'scenario' ? one.scenario : one.expectation)))
  const unfixed: Unfixed = { object: name, failing, reason, tried: unique(outcome.remedies.map((one) => one.summary)) }
  return { ...outcome, remedies: [], effects: [], assumptions: [], unfixed: [unfixed, ...outcome.unfixed] }
}

function untestedCaveats(patch: Patch): readonly string[] {
  if (patch.type === 'files') return []
  const { untested = [] } = (patch.type === 'values' ? patch : patch.partialValues) ?? {}
  return untested.map(
    (title) =>
      `With these values the chart also renders ${title}, which was not tested. Check the chart again with them.`,
  )
}

function fixOf({ type, name, secrets }: Subject, outcome: SearchOutcome, patches: readonly Patch[], seed: number): Fix {
  const { remedies, effects, unfixed, isMinimal, trials, assumptions } = outcome
  const isFound = remedies.length > 0
  const described = {
    remedies: remedies.map(({ workload, remedy, summary, toConfirm }) => ({
      workload,
      remedy,
      summary,
      ...(toConfirm && { toConfirm }),
    })),
    effects,
    unfixed,
    assumptions: isFound ? assumptions : [],
    caveats: unique([
      ...remedies.flatMap(({ caveat, toConfirm }) => caveat ?? toConfirm ?? []),
      ...((isFound && outcome.caveats) || []),
      ...patches.flatMap(untestedCaveats),
    ]),
  }
  return {
    type,
    name,
    ...maskResult(described, secrets),
    patches: patches.flatMap((patch) => shownPatches(patch, secrets)),
    isMinimal,
    trials,
    seeds: isFound ? seedsFrom(seed) : [],
  }
}

/** The report must not be silent about a failure that the search does not take up. */
const withoutSearch = ({ type, name, failing }: FailedSubject, reason: string): Fix => ({
  type,
  name,
  remedies: [],
  effects: [],
  unfixed: [{ object: type === 'check' ? `Check ${name}` : name, failing, reason, tried: [] }],
  assumptions: [],
  caveats: [],
  patches: [],
  isMinimal: true,
  trials: 0,
  seeds: [],
})

const NOT_DEPLOYED =
  'only what is deployed gets a fix, not the values in the ci folder of a chart or a source that nothing deploys'
const NOT_REPRODUCED = 'the failure did not occur again when the search repeated the run'

interface Step {
  readonly state: State
  readonly fix?: Fix
}

function reachCaveats(others: readonly ReachedWorkload[]): readonly string[] {
  const doubled = others.filter(getsSecondReplica).map(reachedTitleOf)
  return doubled.length > 0 ? [`The patch also gives a second replica to ${doubled.join(', ')}.`] : []
}

/** Returns the step that takes the patches, or else the objection to them. */
function tryPatches(
  subject: Subject,
  outcome: SearchOutcome,
  patches: readonly Patch[],
  state: State,
  { files, seed, load }: FixOptions,
): Step | string {
  const edited = editedFilesOf(files, patches)
  if (!edited)
    return { state, fix: { ...fixOf(subject, outcome, patches, seed), notWritable: whyNotWritable(patches) } }
  if (edited.length === 0) return { state, fix: fixOf(subject, outcome, patches, seed) }
  const edits = inSequence(files, state.edits, edited)
  const patched = withKnownResults(load(withChangedFiles(files, edits)), state)
  const paths = edited.map(({ path }) => path)
  const sourcesIn = ({ subjects, otherSources }: Subjects) => [...subjects, ...otherSources(paths)]
  const reached = reachedWorkloads(sourcesIn(state), sourcesIn(patched))
  const others = reached.filter(({ source }) => source.id !== subject.id)
  const objection =
    others.map((one) => objectionOf(one, subject)).find(Boolean) ?? objectionTo(patched, state, subject, outcome)
  if (objection) return objection
  const secondReplicas = [...state.secondReplicas, ...reached.filter(getsSecondReplica).map(reachedTitleOf)]
  const caveats = [...(outcome.caveats ?? []), ...reachCaveats(others)]
  return { state: { ...patched, edits, secondReplicas }, fix: fixOf(subject, { ...outcome, caveats }, patches, seed) }
}

function fixOne(failure: FailedSubject, state: State, options: FixOptions): Step {
  const subject = state.subjects.find(({ id }) => id === failure.id)
  if (!subject) return { state, fix: withoutSearch(failure, NOT_DEPLOYED) }
  // An earlier fix of a file that they share may have fixed this one too.
  if (!subject.problems().some(({ isFailure }) => isFailure))
    return state.edits.length > 0 ? { state } : { state, fix: withoutSearch(failure, NOT_REPRODUCED) }
  const outcome = subject.search(failure.accepted)
  const changes = changesOf(outcome.remedies)
  const patches = outcome.remedies.length > 0 ? subject.patchesFor(changes, 'shared') : []
  if (patches.length + outcome.unfixed.length === 0) return { state }
  const shared = tryPatches(subject, outcome, patches, state, options)
  if (typeof shared !== 'string') return shared
  // A patch in the overlay leaves the other users of its base alone.
  const ownPatches = subject.patchesFor(changes, 'own')
  const ownFiles = editedFilesOf(options.files, ownPatches)
  const isOther = ownFiles && JSON.stringify(ownPatches) !== JSON.stringify(patches)
  const caveats = [...(outcome.caveats ?? []), `An edit of the base was rejected: ${shared}.`]
  const own = isOther ? tryPatches(subject, { ...outcome, caveats }, ownPatches, state, options) : shared
  if (typeof own !== 'string') return own
  return { state, fix: fixOf(subject, rejected(outcome, subject, shared), [], options.seed) }
}

export function fixSubjects(options: FixOptions): FoundFixes {
  const { files, failed, load } = options
  let state: State = { ...load(files), edits: [], secondReplicas: [] }
  const fixes: Fix[] = []
  const fixesById = new Map<string, Fix>()
  for (const failure of failed.slice(0, MAX_SUBJECTS)) {
    const step = fixOne(failure, state, options)
    state = step.state
    if (!step.fix) continue
    fixes.push(step.fix)
    fixesById.set(failure.id, step.fix)
  }
  const { edits, secondReplicas } = state
  return { search: { fixes, notSearched: Math.max(0, failed.length - MAX_SUBJECTS) }, fixesById, edits, secondReplicas }
}
