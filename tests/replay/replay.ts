/**
 * The result of replaying one recorded item, which passes or fails as a whole. Each part of the recordings has its own
 * replayer module.
 */
export interface ReplayedItem {
  readonly id: string
  /** The group under which results are reported: a folder or family within the part. */
  readonly area: string
  readonly agrees: boolean
  /** A one-line description of the first difference. */
  readonly difference?: string
}

/**
 * Replays one part from its directory, such as `…/scheduler`. `isWanted` is a hint: large parts skip unselected areas,
 * and others may ignore it.
 */
export type Replay = (directory: string, isWanted?: (area: string) => boolean) => Iterable<ReplayedItem>

/** Reports an exception as a difference, so that the remaining items still run. */
export function catchAsDifference(compare: () => string | undefined): string | undefined {
  try {
    return compare() ?? undefined
  } catch (error) {
    return `fails: ${error instanceof Error ? error.message : String(error)}`
  }
}
