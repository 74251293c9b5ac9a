/** All the causes that only a Check's run can show. `definition.ts` explains how to add one. */

import { ACCESS_CAUSES, type AccessCause } from './access.ts'
import { CONDITION_CAUSES, type ConditionCause } from './conditions.ts'
import { CONFIGURATION_CAUSES, type ConfigurationCause } from './configuration.ts'
import { CONTROLLER_CAUSES, type ControllerCause } from './controllers.ts'
import type { Definition } from './definition.ts'
import { DELAY_CAUSES, type DelayCause } from './delays.ts'
import { DELETION_CAUSES, type DeletionCause } from './deletions.ts'
import { DETAILS, type Detail } from './details.ts'
import { EXTRA_POD_CAUSES, type ExtraPodCause } from './extra-pods.ts'
import { JOB_CAUSES, type JobCause } from './jobs.ts'
import { LOST_DATA_CAUSES, type LostDataCause } from './lost-data.ts'
import { LOST_POD_CAUSES, type LostPodCause } from './lost-pods.ts'
import { NETWORK_POLICY_CAUSES, type NetworkPolicyCause } from './network-policies.ts'
import { NODE_POOL_CAUSES, type NodePoolCause } from './node-pools.ts'
import { REQUEST_CAUSES, type RequestCause } from './requests.ts'
import { SCRIPT_CAUSES, type ScriptCause } from './scripts.ts'

export type CauseInRun =
  | AccessCause
  | ConditionCause
  | ConfigurationCause
  | ControllerCause
  | DelayCause
  | DeletionCause
  | ExtraPodCause
  | JobCause
  | LostDataCause
  | LostPodCause
  | NetworkPolicyCause
  | NodePoolCause
  | RequestCause
  | ScriptCause

const DEFINITIONS = {
  ...ACCESS_CAUSES,
  ...CONDITION_CAUSES,
  ...CONFIGURATION_CAUSES,
  ...CONTROLLER_CAUSES,
  ...DELAY_CAUSES,
  ...DELETION_CAUSES,
  ...EXTRA_POD_CAUSES,
  ...JOB_CAUSES,
  ...LOST_DATA_CAUSES,
  ...LOST_POD_CAUSES,
  ...NETWORK_POLICY_CAUSES,
  ...NODE_POOL_CAUSES,
  ...REQUEST_CAUSES,
  ...SCRIPT_CAUSES,
  ...DETAILS,
}

/** The names under which these causes appear in reports and baselines: the `reportedAs` of a definition, or else its type. */
export type ReportedName = {
  [Type in CauseInRun['type']]: (typeof DEFINITIONS)[Type] extends { readonly reportedAs: infer Name } ? Name : Type
}[CauseInRun['type']]

export const definitionOf = ({ type }: CauseInRun | Detail): Definition<CauseInRun | Detail> =>
  DEFINITIONS[type] as Definition<CauseInRun | Detail>

export const reportedNameOf = (cause: CauseInRun): ReportedName =>
  (definitionOf(cause).reportedAs ?? cause.type) as ReportedName
