/** The rule `stale-config`. */

import type { ToolName } from '../../model/applications/delivery.ts'
import type { FindingText, Rule } from '../rule.ts'
import { dataKeysText } from './keys-text.ts'

/** How a container reads a key. `file` is a mount without a subPath. */
export type ConfigUseType = 'env' | 'envFrom' | 'subPath' | 'file'

export type StaleConfigCause = {
  readonly keys: readonly string[]
  readonly workload: {
    readonly title: string
    readonly kind: string
    readonly namespace: string
    readonly name: string
  }
  /** Whether its controller replaces the Pods when the Pod template changes. */
  readonly rollsOut: boolean
  /** The workload belongs to another application than the ConfigMap or Secret. */
  readonly isInOtherApplication: boolean
  /** The ConfigMap or Secret comes from a kustomize generator, but has no hash in its name. */
  readonly isGenerated: boolean
  readonly tool: ToolName
  readonly timeline: readonly string[]
} & (
  | {
      readonly type: 'never-updated'
      readonly use: ConfigUseType
      /** The user has chosen to replace the Pods by hand, with the OnDelete strategy or by pausing the rollout. */
      readonly isUpdatedByHand: boolean
    }
  /** The kubelet updates the mounted files, but the program may not read them again. */
  | { readonly type: 'may-not-reload' }
)

const STALE_REASONS: Readonly<Record<ConfigUseType, string>> = {
  env: 'environment variables are set only when a container starts',
  envFrom: 'environment variables (envFrom) are set only when a container starts',
  subPath: 'a file that is mounted with subPath is never updated',
  file: 'the kubelet does not watch an immutable object',
}

const RELOADER_FIX = 'annotate the workload with reloader.stakater.com/auto: "true" if the cluster runs Reloader'

const GENERATOR_FIX =
  "Generate it with kustomize's configMapGenerator or secretGenerator, whose name suffix changes with the data"

const CHECKSUM_FIXES: Readonly<Record<ToolName, string>> = {
  Helm: 'Add a checksum of the data to the annotations of the Pod template (include ... | sha256sum)',
  kubectl: GENERATOR_FIX,
  Flux: GENERATOR_FIX,
  'Argo CD': 'Put a checksum of the data in an annotation of the Pod template, or in the name of the object',
}

const NAME_SUFFIX_FIX =
  'Remove disableNameSuffixHash from the options of its generator or from generatorOptions, so that its name changes with the data'

function staleConfigFix({ workload, rollsOut, isInOtherApplication, isGenerated, tool }: StaleConfigCause): string {
  if (!rollsOut) return 'Delete the Pods after the change, so that new ones read the new data.'
  if (isInOtherApplication) {
    const command = `kubectl rollout restart ${workload.kind.toLowerCase()}/${workload.name} -n ${workload.namespace}`
    return `Run "${command}" after the change, or ${RELOADER_FIX}.`
  }
  const changeTemplate = isGenerated ? NAME_SUFFIX_FIX : CHECKSUM_FIXES[tool]
  return `${changeTemplate}, or ${RELOADER_FIX}.`
}

function describeStaleConfig(cause: StaleConfigCause): FindingText {
  const { title } = cause.workload
  const keys = dataKeysText(cause.keys)
  const isNeverUpdated = cause.type === 'never-updated'
  return {
    severity: isNeverUpdated && !cause.isUpdatedByHand ? 'warning' : 'note',
    message: isNeverUpdated
      ? `the running Pods of ${title} do not pick up the change of ${keys}: they are not replaced, and ${STALE_REASONS[cause.use]}`
      : `the Pods of ${title} are not replaced. The kubelet updates the mounted file of ${keys}, but the program may not reload it`,
    because: cause.timeline,
    fix: staleConfigFix(cause),
  }
}

export const staleConfigRule: Rule<StaleConfigCause> = {
  name: 'stale-config',
  severity: 'warning',
  description: 'Running Pods do not pick up a changed ConfigMap or Secret.',
  why: 'Environment variables and subPath mounts are never updated in a running container, so the change takes effect only at some later restart. Other mounted files are updated, but the program may not read them again, so for those the finding is a note.',
  fix: 'Make the Pod template change with the data: add a checksum annotation, or generate the object with a hash in its name.',
  requires: ['base'],
  describe: describeStaleConfig,
}
