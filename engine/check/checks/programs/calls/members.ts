/**
 * Lists the members of an application. A member is one container of a workload, with the user's image rule for it: for example, the
 * container `web` of the Deployment `web`. Calls go from one member to another.
 */
import { type ContainerWithPath, containersOf } from '../../../../api/pod-template.ts'
import type { Pod } from '../../../../api/types.generated.ts'
import { type ImageReference, isInvalidReference, parseImage } from '../../../../images/registry/image-reference.ts'
import { ruleFor } from '../../../../images/registry/image-rules.ts'
import type { ImageRule, ImageSettings } from '../../../../images/registry/image-settings.ts'
import { resolveImage } from '../../../../images/registry/resolve-image.ts'
import { standInFor } from '../../../../images/stand-in/choice.ts'
import { type FieldPath, titleOf } from '../../../model/objects/identity.ts'
import type { Workload } from '../../../model/objects/workload.ts'
import type { ApplicationContainer } from '../../../rules/images/application-containers.ts'

/** Its `rule` is the one of the user's Config. */
export interface Member extends ApplicationContainer {
  readonly owner: Workload
  /** Where `spec` is in the manifest. */
  readonly path: FieldPath
  /** Otherwise it runs a model of its image, or the image cannot be pulled. */
  readonly isStandIn: boolean
  readonly isUnpullable: boolean
}

export const keyOfMember = ({ workload, spec }: Member): string => `${workload} ${spec.name}`

/** The rule that applies, completed by later ones for the same containers: a user may paste one for each question of a report. */
function userRuleOf(rules: readonly ImageRule[], reference: ImageReference, container: string): ImageRule | undefined {
  const first = ruleFor({ rules }, reference, container)
  const alike = rules.filter((rule) => rule.match === first?.match && rule.container === first.container)
  if (alike.length < 2) return first
  const lastFirst = alike.toReversed()
  const paths = lastFirst.flatMap((rule) => Object.entries(rule.paths ?? {}))
  return Object.assign({}, ...lastFirst, paths.length > 0 ? { paths: Object.fromEntries(paths) } : {})
}

/** The regular containers come before the native sidecars. `images` are the settings with which the manifests were deployed. */
export function membersOf(owner: Workload, images: ImageSettings, userRules: readonly ImageRule[]): readonly Member[] {
  const all = containersOf(owner)
  const regular = all.filter(({ container }) => owner.spec.containers?.includes(container))
  const sidecars = all.filter((one) => !regular.includes(one) && one.container.restartPolicy === 'Always')
  return membersAmong([...regular, ...sidecars], owner, images, userRules)
}

/** The init containers that run to completion. They make calls, but receive none. */
export function initMembersOf(
  owner: Workload,
  images: ImageSettings,
  userRules: readonly ImageRule[],
): readonly Member[] {
  const finishing = containersOf(owner).filter(
    ({ container }) => owner.spec.initContainers?.includes(container) && container.restartPolicy !== 'Always',
  )
  return membersAmong(finishing, owner, images, userRules).map((member) => ({ ...member, isFirst: false }))
}

function membersAmong(
  containers: readonly ContainerWithPath[],
  owner: Workload,
  images: ImageSettings,
  userRules: readonly ImageRule[],
): readonly Member[] {
  const { manifest, namespace, labels, spec: pod } = owner
  return containers.flatMap(({ container, path }, index) => {
    const reference = parseImage(container.image ?? '')
    if (isInvalidReference(reference)) return []
    return {
      owner,
      workload: titleOf(manifest),
      namespace,
      labels,
      spec: container,
      path,
      isFirst: index === 0,
      rule: userRuleOf(userRules, reference, container.name),
      isStandIn: standInFor(images, { spec: pod } as Pod, container) !== undefined,
      isUnpullable: resolveImage(reference, images, container).kind === 'unavailable',
    }
  })
}
