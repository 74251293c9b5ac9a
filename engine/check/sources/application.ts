/** An application is a set of manifests that are deployed together. Each is checked in a cluster of its own. */
import type { Assumption } from '../manifests/assumption.ts'
import type { Finding, Place } from '../manifests/finding.ts'
import type { Manifest } from '../manifests/manifest.ts'

export type SourceType = 'manifests' | 'kustomize' | 'helm'

export interface Application {
  /** Unique in a report; usually the path. */
  readonly name: string
  readonly type: SourceType
  readonly path: string
  /** Ready to apply. Holds no Check and no Config. */
  readonly manifests: readonly Manifest[]
  /** Problems with reading, building or rendering it. */
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

/** A file or document that was not checked. */
export interface Skipped {
  readonly file: string
  readonly reason: string
}

/** The contents of one source. */
export type Loaded = Pick<Application, 'manifests' | 'findings' | 'assumptions'>

export const failed = (findings: readonly Finding[]): Loaded => ({ manifests: [], findings, assumptions: [] })

/** A source that may well be correct, but needs something that is not available offline. */
export const notChecked = (rule: string, place: Place, message: string, fix: string): Finding => ({
  severity: 'warning',
  isInconclusive: true,
  rule,
  place,
  message,
  fix,
})
