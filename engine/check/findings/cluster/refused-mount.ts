/** The wording for a mount that the container runtime refuses. The lint `unmountable-volume` reports it. */
import type { RefusedMountCause } from '../../../diagnosis/readiness/mount-diagnosis.ts'

const OWN_DIRECTORY = 'Mount the volume at a directory of its own, such as /data, or mount single files with subPath.'

function obstacleAndFix({ obstacle, mountPath, failingPath, volume }: RefusedMountCause): readonly [string, string] {
  switch (obstacle) {
    case 'over-root':
      return ['would hide the whole image', OWN_DIRECTORY]
    case 'over-dev':
      return ['hides devices such as /dev/null', OWN_DIRECTORY]
    case 'over-proc':
    case 'inside-proc':
      return [
        'is refused by the container runtime, which protects /proc',
        `Mount the volume elsewhere, such as /host${mountPath}. Set kernel parameters with securityContext.sysctls.`,
      ]
    case 'wrong-type':
      return [
        'puts a directory over a file, or a file over a directory',
        'To mount one file, set subPath and end mountPath with the name of the file. To add a file to a mounted ConfigMap or Secret, combine them in a projected volume.',
      ]
    case 'read-only-parent':
      return [
        `is read-only, so the container runtime cannot create the mount point ${failingPath} in it`,
        `Mount the volume at ${mountPath.replace(/\/$/, '')}/${volume}, or mount single files with subPath.`,
      ]
  }
}

/** The reason follows `container "NAME"`. */
export function describeRefusedMount(cause: RefusedMountCause): { readonly reason: string; readonly fix: string } {
  const [obstacle, fix] = obstacleAndFix(cause)
  return { reason: `cannot start: the mount of volume "${cause.volume}" at ${cause.mountPath} ${obstacle}`, fix }
}
