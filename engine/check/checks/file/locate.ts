/** How the stages of a Check name the place of a finding. */
import type { FindingLocation } from '../../model/findings/finding.ts'

/** The location of a finding about a field of the Check. Without a path, it is about the whole Check. */
export type LocateInCheck = (path?: readonly string[]) => FindingLocation
