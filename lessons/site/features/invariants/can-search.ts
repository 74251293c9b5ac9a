/** Decides whether the Invariants tab of a workspace offers "Try to break it". */
import { isScene, sitePathOf } from '#exercises/scene-names.ts'
import type { ClusterOrigin } from '../../session/messages.ts'
import { withholdsHelp } from '../../session/page-kind.ts'
import type { PaneProps } from '../../session/pane-props.ts'

/**
 * A search replays the session from the name of its preset, and fetches a scene from this site. It cannot get the manifests or the
 * exercise of an embedding page.
 */
const isReplayable = ({ preset, manifests }: ClusterOrigin): boolean =>
  !manifests?.length && (!isScene(preset) || sitePathOf(preset) !== undefined)

/** While an exam or a drill runs, the cause that a search names would be a free hint. */
export const canSearchOn = ({ origin, kind, whyCost }: Pick<PaneProps, 'origin' | 'kind' | 'whyCost'>): boolean =>
  isReplayable(origin) && !withholdsHelp(kind) && !whyCost
