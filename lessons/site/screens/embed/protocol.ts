/** The messages between a `<kube-fold>` element and the page of this site in its iframe. */
import type { SubmissionFile } from '../../features/submission/file.ts'

/** A manifest, given by its URL or written inside the element. */
export type ManifestSource = { readonly name: string } & ({ readonly url: string } | { readonly text: string })

export interface EmbedSettings {
  /** Identifies the element, so that each one has its own saved session. */
  readonly key: string
  readonly preset: string | undefined
  readonly manifests: readonly ManifestSource[]
  /** The URL of an exercise's folder, with a final slash. */
  readonly exercise: string | undefined
  /** The name of one of the course's figures, or the URL of a figure's file. */
  readonly figure?: string | undefined
}

export const isFigureName = (figure: string): boolean => /^[\w-]*$/.test(figure)

export type FileResult = { readonly text: string } | { readonly error: string }

export interface GradeDetail {
  readonly done: boolean
  readonly score: number
  readonly maxScore: number
  readonly tasks: readonly { readonly id: string; readonly met: boolean }[]
}

export type EmbedEvent =
  | { readonly name: 'ready'; readonly detail: null }
  | { readonly name: 'grade'; readonly detail: GradeDetail }
  | { readonly name: 'export'; readonly detail: SubmissionFile }
  | { readonly name: 'error'; readonly detail: { readonly message: string } }

/** To the iframe. It is answered with a `SubmissionFile` on the port that comes with it. */
export interface ExportRequest {
  readonly type: 'export'
  readonly name: string
}

/** From the iframe. `settings` and `file` are answered on the port that comes with them. */
export type FrameMessage =
  | { readonly type: 'settings' }
  | { readonly type: 'height'; readonly pixels: number }
  | { readonly type: 'file'; readonly url: string }
  | ({ readonly type: 'event' } & EmbedEvent)
