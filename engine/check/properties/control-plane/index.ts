/** The properties of a control plane that runs on machines. */
import type { Property } from '../../../search/property.ts'
import { leaderElectionProperties } from './leader-election.ts'
import { linearizabilityProperties } from './linearizability.ts'
import { raftProperties } from './raft.ts'

export const controlPlaneProperties: readonly Property[] = [
  ...raftProperties,
  ...linearizabilityProperties,
  ...leaderElectionProperties,
]
