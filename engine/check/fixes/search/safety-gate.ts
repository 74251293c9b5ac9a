/**
 * The safety gate, which every edit of `--fix` must pass. The patched files are loaded again. Nothing that they define may have a new
 * problem, the catalogue must allow the change for every workload that it reaches, and deploying it must take none of them down.
 */
import { jsonEquals } from '../../../std/json-value.ts'
import type { FileChange } from '../../model/applications/remedy.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { withChangedFiles } from '../patch/draft.ts'
import { inSequence } from '../patch/edited-files.ts'
import { deploymentHarmOf } from '../remedies/deployment-harm.ts'
import { newProblems, type Problem, problemOfFinding, problemText } from './problems.ts'
import {
  getsSecondReplica,
  objectionOf,
  type ReachedWorkload,
  reachedTitleOf,
  reachedWorkloads,
  whyNoSecondReplica,
} from './reached-workloads.ts'
import type { Subject, Subjects } from './subject.ts'

export interface GateInput {
  /** The files without any edit. */
  readonly files: FileTree
  readonly load: (files: FileTree) => Subjects
}

/** What has passed the gate. */
export interface SafeEdits {
  /** What all fixes together change. The texts are not masked. */
  readonly edits: readonly FileChange[]
  /** The workloads that the edits give a second replica, each with its application or overlay. */
  readonly secondReplicas: readonly string[]
}

/** The subjects as the edits leave them. */
export type GateState = Subjects & SafeEdits

/** What an edit was made for. */
export interface Purpose extends Pick<Subject, 'type'> {
  /** The ids of the applications, or of the Check. */
  readonly ids: readonly string[]
  /** The problems that the trial left them. By default, they may keep all that they have. */
  readonly remaining?: readonly Problem[]
}

type GateDecision =
  /** `isAboutDeployment`: the edited files are sound, so their owner may still choose a time to make the change. */
  | { readonly objection: string; readonly isAboutDeployment?: true }
  | { readonly state: GateState; readonly otherWorkloads: readonly ReachedWorkload[] }

export const uneditedState = ({ files, load }: GateInput): GateState => ({
  ...load(files),
  edits: [],
  secondReplicas: [],
})

/** An unchanged subject keeps the results that it has. Its patches must be made for the new files all the same. */
function withKnownResults(loaded: Subjects, previous: Subjects): Subjects {
  const subjects = loaded.subjects.map((subject) => {
    const old = previous.subjects.find(({ id }) => id === subject.id)
    return old && jsonEquals(old.contents, subject.contents) ? { ...subject, problems: old.problems } : subject
  })
  return { ...loaded, subjects }
}

/** Why the patched files are not as good as the trial promised. */
function newProblemIn(after: Subjects, before: Subjects, { ids, remaining }: Purpose): string | undefined {
  const [ofInput] = newProblems(after.findings.map(problemOfFinding), before.findings.map(problemOfFinding))
  if (ofInput) return `the patched files have a new problem: ${problemText(ofInput)}`
  const subjectIn = ({ subjects }: Subjects, id: string) => subjects.find((subject) => subject.id === id)
  if (ids.some((id) => subjectIn(before, id) && !subjectIn(after, id))) return 'the patched files no longer define it'
  for (const subject of after.subjects) {
    const old = subjectIn(before, subject.id)
    const promised = ids.includes(subject.id) ? remaining : undefined
    // If the patch has not changed the fixed subject, it still has its failures.
    if (old?.problems === subject.problems && !promised) continue
    const [added] = newProblems(subject.problems(), promised ?? old?.problems() ?? [])
    if (added) return `with the patched files, ${subject.name} has a new problem: ${problemText(added)}`
  }
  return undefined
}

/** @param edited Changes the files as `state` leaves them. */
export function judgeEdits(
  { files, load }: GateInput,
  state: GateState,
  edited: readonly FileChange[],
  purpose: Purpose,
): GateDecision {
  const edits = inSequence(files, state.edits, edited)
  const patched = withKnownResults(load(withChangedFiles(files, edits)), state)
  const paths = edited.map(({ path }) => path)
  const sourcesIn = ({ subjects, otherSources }: Subjects) => [...subjects, ...otherSources(paths)]
  const reached = reachedWorkloads(sourcesIn(state), sourcesIn(patched))
  const otherWorkloads = reached.filter(({ source }) => !purpose.ids.includes(source.id))
  const intended = reached.filter((one) => !otherWorkloads.includes(one))
  const doubled = reached.filter(getsSecondReplica)
  const objection =
    otherWorkloads.map((one) => objectionOf(one, purpose, intended)).find(Boolean) ??
    doubled.map((one) => whyNoSecondReplica(one, purpose)).find(Boolean) ??
    newProblemIn(patched, state, purpose)
  if (objection) return { objection }
  const harm = reached.map(deploymentHarmOf).find(Boolean)
  if (harm) return { objection: `when the edit is deployed, ${harm}`, isAboutDeployment: true }
  const secondReplicas = [...state.secondReplicas, ...doubled.map(reachedTitleOf)]
  return { state: { ...patched, edits, secondReplicas }, otherWorkloads }
}
