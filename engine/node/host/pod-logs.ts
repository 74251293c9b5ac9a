/**
 * Container log files under /var/log/pods, and their symlinks in /var/log/containers.
 *
 * Upstream: pkg/kubelet/kuberuntime/logs, containerd's CRI plugin
 */

import {
  directory,
  type Files,
  generatedMount,
  link,
  type Mount,
  noFiles,
  withTextFile,
} from '../../images/file-tree.ts'
import { setSorted } from '../../std/sorted.ts'
import { recordsIn } from '../kubelet/compact-pod.ts'
import type { PodRecord } from '../kubelet/pod-record.ts'
import { formatCriLog } from '../log.ts'
import type { NodeContext } from '../node-context.ts'
import type { ContainerRecord } from '../runtime/cri.ts'

const POD_LOGS_DIR = '/var/log/pods'

export function logPath({ pod }: PodRecord, { name, attempt }: ContainerRecord): string {
  const { namespace, name: podName, uid } = pod.metadata
  return `${POD_LOGS_DIR}/${namespace}_${podName}_${uid}/${name}/${attempt}.log`
}

export function logMounts({ machine }: NodeContext): readonly Mount[] {
  let pods: Files = setSorted(noFiles, '', directory())
  let links: Files = pods
  for (const record of recordsIn(machine))
    for (const container of record.runtime.containers) {
      const path = logPath(record, container)
      const { namespace, name } = record.pod.metadata
      pods = withTextFile(pods, [path.slice(POD_LOGS_DIR.length), formatCriLog(record, container.id)])
      links = setSorted(links, `/${name}_${namespace}_${container.name}-${container.id}.log`, link(path))
    }
  return [generatedMount(POD_LOGS_DIR, pods), generatedMount('/var/log/containers', links)]
}
