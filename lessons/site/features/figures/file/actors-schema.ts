/** The schema of `show.actors` and `show.records`, with which a figure shows who acts, and on what. */
import { z } from 'zod'
import { CAST_NAMES } from '#shared/drawing/acts/cast.ts'
import { ACTIVITY_TYPES } from '#shared/drawing/acts/strings.ts'
import { conditions, text } from './common-schema.ts'

const castName = z.enum(CAST_NAMES)

/**
 * A part of Kubernetes that is drawn as a circle. What it says comes from the run: its latest act, a countdown while
 * it waits, or else its job. lessons/shared/drawing/acts/cast.ts lists the names. `kubelet` draws one on each node.
 */
const actor = z.strictObject({
  name: castName,
  /** Replaces its name, for a reader who has not met that yet. */
  label: text.optional(),
  /**
   * The types of acts and waits to show, such as `[restart, restart-back-off]`. engine/cluster/acts/act.ts lists them.
   * By default these are all, except for the kubelet's reports to the API server.
   */
  acts: z.array(z.enum(ACTIVITY_TYPES)).optional(),
  /** The actor is hidden unless these conditions hold. */
  when: conditions.default({}),
  /** It is drawn as not running while these hold. That is for a controller in a Pod, which no `stop` step has stopped. */
  downIf: conditions.optional(),
})

/** Each is a name, or an object with the fields above. Show only those that the text is about. */
export const shownActors = z
  .array(z.preprocess((written) => (typeof written === 'string' ? { name: written } : written), actor))
  .max(3)

/**
 * The objects to draw as cards, as a list of rows such as `[[deployments], [replicasets]]`. A controller stands beside
 * the records that it looks after.
 *
 * With `pods` or `nodes`, the board has two halves: what Kubernetes knows, and what really runs. A record that is no
 * longer true is then marked. Use them only if the text is about that difference.
 */
export const shownRecords = z
  .array(
    z
      .array(z.enum(['deployments', 'replicasets', 'statefulsets', 'daemonsets', 'endpointslices', 'pods', 'nodes']))
      .min(1)
      .max(2),
  )
  .max(3)
