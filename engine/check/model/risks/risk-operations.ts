/** The operations that `kubefold risks` tries on every workload. They are the columns of its table. */

interface Operation {
  /** The heading of its column. */
  readonly heading: string
  /** Completes "web survives …". */
  readonly phrase: string
  /** How often it hits a workload. It is an order of magnitude for ranking, and no forecast. */
  readonly timesPerYear: number
}

export const OPERATIONS = {
  rollout: { heading: 'Rollout', phrase: 'a rollout', timesPerYear: 365 },
  'bad-release': { heading: 'Bad release', phrase: 'a bad release', timesPerYear: 6 },
  scaling: { heading: 'Scaling', phrase: 'scaling', timesPerYear: 52 },
  drain: { heading: 'Drain', phrase: 'a drain', timesPerYear: 12 },
  'node-loss': { heading: 'Node loss', phrase: 'the loss of a node', timesPerYear: 1 },
  'zone-loss': { heading: 'Zone loss', phrase: 'the loss of a zone', timesPerYear: 0.2 },
  restart: { heading: 'Restart', phrase: 'a restart', timesPerYear: 12 },
  stall: { heading: 'Stall', phrase: 'a stall', timesPerYear: 2 },
  load: { heading: 'Load', phrase: 'growing load', timesPerYear: 4 },
  'cluster-outage': { heading: 'Cluster services', phrase: 'an outage of a cluster service', timesPerYear: 1 },
} as const satisfies Record<string, Operation>

export type OperationName = keyof typeof OPERATIONS

export const OPERATION_NAMES = Object.keys(OPERATIONS) as readonly OperationName[]

/** The frequency of an experiment that needs two events at once, or an unlucky placement. */
export const COINCIDENCES_PER_YEAR = 0.1

export const timesPerYearOf = (experiment: {
  readonly operation: OperationName
  readonly timesPerYear?: number
}): number => experiment.timesPerYear ?? OPERATIONS[experiment.operation].timesPerYear

/** Why a workload has no experiment for an operation, or for a part of it. */
export interface NotApplicable {
  /** Its title. */
  readonly workload: string
  readonly operation: OperationName
  /** A clause without a full stop: `a CronJob has no rollout`. */
  readonly reason: string
}
