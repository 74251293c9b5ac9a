/** The Pod-level information that container validation needs. */
import type { PodSpec, Volume } from '../../../api/types.generated.ts'

export interface SpecContext {
  /** False for a Pod template. */
  readonly isPod: boolean
  readonly podName: string | undefined
  readonly spec: PodSpec
  readonly gracePeriod: number | undefined
  readonly restartPolicy: string
  readonly hostUsers: boolean
  /** Only the valid volumes. A mount of an invalid one is reported as not found. */
  readonly volumes: ReadonlyMap<string, Volume>
  readonly claimNames: ReadonlySet<string>
}
