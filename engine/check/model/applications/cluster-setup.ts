/** What is decided about a simulated cluster before manifests are applied to it. */

import type { WebhookClientConfig } from '../../../api/types.generated.ts'
import type { Finding } from '../findings/finding.ts'
import type { Substitute } from '../objects/applied-manifest.ts'
import type { Assumption } from '../objects/assumption.ts'
import type { ManifestIndex } from '../objects/inventory.ts'
import type { LeftOutField } from '../objects/left-out-field.ts'
import type { Manifest } from '../objects/manifest.ts'
import type { UnknownFieldPolicy } from '../objects/unknown-fields.ts'
import type { KnownPresence } from './cluster-listing.ts'
import type { DeliveryTool } from './delivery.ts'
import type { TargetVersion } from './target-version.ts'

export interface ClusterSetup extends KnownPresence {
  /** The manifests to check. */
  readonly input: ManifestIndex
  /** The same, with the objects of `cluster.existing` and those that are applied later. */
  readonly knownObjects: ManifestIndex
  /** The tool that deploys the input does not reject unknown fields. */
  readonly ignoresUnknownFields?: UnknownFieldPolicy | undefined
  readonly delivery?: DeliveryTool | undefined
  /** An upgrade follows, so objects get the field manager and the metadata of the tool in `delivery`. */
  readonly writesAsTool?: boolean | undefined
  /** Takes the Kubernetes version of the user's cluster into account, which may differ from the simulated one. */
  readonly target?: TargetVersion | undefined
  readonly findings: Finding[]
  readonly assumptions: Assumption[]
  /** Objects that stand in for those that the input lacks. */
  readonly placeholders: Manifest[]
  /** What is stored in place of each manifest that the simulation cannot run as written. */
  readonly substitutes: Map<Manifest, Substitute>
  /** What the substitutes lack because only the user's Kubernetes version has it. */
  readonly leftOutFields: LeftOutField[]
  /** The backends of the admission webhooks that are assumed to admit every object. */
  readonly assumedWebhooks: WebhookClientConfig[]
  /** Manifests that an error already explains. They are not expected to become ready. */
  readonly expectedToFail: Set<Manifest>
  /**
   * For each manifest that an error says lacks an object or a key, the titles of those objects. The simulation supplies what is missing
   * and goes on, so that the error hides no other if the user accepts it.
   */
  readonly lacking: Map<Manifest, readonly string[]>
  /** Manifests whose readiness cannot be known here. */
  readonly withUnknownReadiness: Set<Manifest>
  /** Workloads that read a placeholder, whose content is made up, or a source that the simulation leaves out. */
  readonly usingPlaceholders: Set<Manifest>
}
