/** The lint for a mount path that the container runtime refuses. It covers the containers that the simulation does not run or cannot know. */

import { allContainers } from '../../../api/pod-template.ts'
import type { Container, Pod, VolumeMount } from '../../../api/types.generated.ts'
import { refusedMountText } from '../../../diagnosis/causes/workloads/start-failures.ts'
import { lastTerminationOf, statusesOf } from '../../../diagnosis/readiness/pod-problems.ts'
import { withoutCodeMarks } from '../../../diagnosis/text/cause-text.ts'
import { findRefusedMount } from '../../../node/kubelet/kuberuntime/mount-points.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import { filesOfVolume } from './volumes.ts'

const TOKEN_MOUNT: VolumeMount = { name: '', mountPath: '/var/run/secrets/kubernetes.io/serviceaccount' }

/** A Pod that was predicted from its template lacks the mount that admission adds. */
function withTokenMounts(pod: Pod): Pod {
  if (!pod.spec.automountServiceAccountToken) return pod
  const withToken = (container: Container): Container => ({
    ...container,
    volumeMounts: [...(container.volumeMounts ?? []), TOKEN_MOUNT],
  })
  const { containers, initContainers = [] } = pod.spec
  const spec = { ...pod.spec, containers: containers.map(withToken), initContainers: initContainers.map(withToken) }
  return { ...pod, spec }
}

/** The path of a mount's `mountPath` within its container. */
export const mountPathField = ({ volumeMounts = [] }: Container, { mountPath }: VolumeMount): readonly string[] => [
  'volumeMounts',
  String(volumeMounts.findIndex((mount) => mount.mountPath === mountPath)),
  'mountPath',
]

/** A common image in which /var/run is a directory of its own. */
const BUSYBOX = /(?:^|\/)busybox(?:[:@]|$)/

const LINK_ASSUMED = 'This assumes that /var/run is a link to /run in the image, as in Debian and Alpine.'

function unmountableVolume({ name, image = '' }: Container, { lintInput, pod: found }: LintContext): LintResult {
  // `not-ready` reports a failure that the simulation has seen.
  if (statusesOf(found!).some((status) => lastTerminationOf(status)?.reason === 'StartError')) return undefined
  const pod = withTokenMounts(found!)
  const container = allContainers(pod).find((candidate) => candidate.name === name)
  if (!container) return undefined
  const refusalIf = (linksVarRun: boolean) =>
    findRefusedMount(pod, container, {
      linksVarRun,
      kindInImage: () => undefined,
      hasFile: (volume, path) =>
        filesOfVolume(lintInput, pod.metadata.namespace ?? 'default', volume)?.includes(path.slice(1)) ?? false,
    })
  // A mount that is refused without the link is refused in every image.
  const certain = refusalIf(false)
  const refused = certain ?? (BUSYBOX.test(image) ? undefined : refusalIf(true))
  if (!refused) return undefined
  // If a mount point cannot be created in a read-only volume, that volume is the one to move.
  const mount = refused.parent ?? refused.mount
  const { reason, fix } = refusedMountText({
    obstacle: refused.obstacle,
    volume: mount.name,
    mountPath: mount.mountPath,
    failingPath: refused.mount.mountPath,
  })
  return {
    message: `container "${name}" cannot start: the mount of volume "${mount.name}" at ${mount.mountPath} ${withoutCodeMarks(reason.en)}`,
    path: mountPathField(container, mount),
    details: certain ? [] : [LINK_ASSUMED],
    fix: withoutCodeMarks(fix.en),
  }
}

export const MOUNT_PATHS: Lints = {
  'unmountable-volume': {
    subject: 'Container',
    description:
      'The container runtime cannot mount a volume at its mountPath, for example because the path is inside /proc.',
    why: 'The API server accepts the Pod, but the container fails with StartError.',
    fix: 'Mount the volume at a directory of its own, outside /proc and not above the ServiceAccount token.',
    field: 'volumeMounts',
    check: unmountableVolume,
  },
}
