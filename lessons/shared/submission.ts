/**
 * A submission is the file in which a learner hands in their solutions: the page writes it, and `kubefold grade` reads
 * it. It holds recorded sessions and repaired manifests, and no scores.
 *
 * A preset is the name of the cluster that a session starts from, such as `exercise:CHAPTER/NAME`, `exercise:URL` or
 * `drill:CODE`.
 */
import type { Exercise } from '#engine/grading/exercise.ts'
import { listedFilesOf } from '#engine/grading/prose.ts'

/** Format 1 has no `promises`, and those of format 2 have no `version`. */
export const SUBMISSION_FORMAT = 3

/** What the page knows about a teacher's exercise. Its preset holds only the URL of its folder. */
export interface EmbeddedExercise {
  /** The `id` in exercise.yaml. */
  readonly exercise: string
  /** The result of `sceneDigest`. */
  readonly scene?: string
  /** The element applied manifests that are not part of the exercise. */
  readonly hasManifests?: true
}

export interface SubmittedSession extends EmbeddedExercise {
  /** As it was stored, in any released version. */
  readonly session: unknown
}

/** The manifests with which the learner has repaired a promise. */
export interface SubmittedPromise {
  /** `promise/NAME` */
  readonly exercise: string
  /** The version of the course's promises that the repair was written for. */
  readonly version: number
  readonly files: Readonly<Record<string, string>>
}

export interface Submission {
  readonly kubefoldSubmission: typeof SUBMISSION_FORMAT
  readonly name: string
  /** The ids of the exercises that have a session, and of the promises, for a person who opens the file. */
  readonly exercises: readonly string[]
  /** The exercises that the learner's progress lists as solved, but that have no session any more. */
  readonly withoutSession: readonly string[]
  /** An exercise can have several, the most promising first. */
  readonly sessions: readonly SubmittedSession[]
  readonly promises: readonly SubmittedPromise[]
}

/** The most sessions of one exercise that the page exports. */
export const SESSIONS_PER_EXERCISE = 6
/** The most characters of the learner's name that it exports. */
export const NAME_LENGTH = 200

/** The URL of the folder, if the preset is that of a teacher's exercise. */
export const folderOfPreset = (preset: string): string | undefined => /^exercise:(https?:\/\/.*)$/s.exec(preset)?.[1]

/** The id of a drill or of an exercise of the course, without its version and variant. Undefined for any other cluster. */
export function exerciseOfPreset(preset: string): string | undefined {
  const code = /^drill:([\w-]+)$/.exec(preset)?.[1]
  return code === undefined ? /^exercise:([\w-]+\/[\w-]+)/.exec(preset)?.[1] : `drill/${code}`
}

/** Detects an accidental change. It is no defence against a deliberate one. */
export const shortHash = (text: string): string =>
  [...text].reduce((hash, letter) => (Math.imul(hash, 31) + letter.codePointAt(0)!) >>> 0, 0).toString(36)

/** Changes with the cluster that an exercise starts from, and not with its checks. */
export function sceneDigest(exercise: Exercise, files: Readonly<Record<string, string>>): string {
  const { nodes, controlPlanes, version, bare, cloud, seed, addOns, scene, onNodes, command } = exercise
  const cluster = [nodes, controlPlanes, version, bare, cloud, seed, addOns, exercise.elapsedDays]
  const setup = [scene, onNodes, command, exercise.traffic, exercise.incidents]
  return shortHash(JSON.stringify([cluster, setup, listedFilesOf(exercise).map((path) => files[path])]))
}

/** `exercises/index.json.gz` in the site, from which `kubefold grade` finds the course's scenes. */
export interface CourseIndex {
  /** The current ids, in the order of the course. */
  readonly exercises: readonly string[]
  /** The ids of the promises, which are also the paths of their files. An earlier course has none. */
  readonly promises?: readonly string[]
  /** The current id by former id. */
  readonly renamed: Readonly<Record<string, string>>
  /** Every version of every exercise, by preset. `path` is that of its file under `exercises/`, without `.json.gz`. */
  readonly scenes: Readonly<Record<string, { readonly path: string; readonly isCurrent: boolean }>>
}
