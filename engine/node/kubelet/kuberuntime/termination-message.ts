/**
 * A container's termination message: its termination log or, with FallbackToLogsOnError, the tail of its output.
 *
 * Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go (getTerminationMessage)
 */
import { isFileError } from '../../../images/file-tree.ts'
import type { NodeContext } from '../../node-context.ts'
import { type ContainerRecord, processById } from '../../runtime/cri.ts'
import { outputText } from '../../runtime/output.ts'
import type { PodRecord } from '../pod-record.ts'
import { containerNamed } from './container-kind.ts'
import { contextOf, treeOf } from './process-context.ts'

const MAX_MESSAGE_LENGTH = 4096
const MAX_LOG_LENGTH = 2048
const MAX_LOG_LINES = 80

function lastLines(text: string): string {
  const lines = text.endsWith('\n') ? text.slice(0, -1).split('\n') : text.split('\n')
  const tail = `${lines.slice(-MAX_LOG_LINES).join('\n')}${text.endsWith('\n') ? '\n' : ''}`
  return tail.slice(-MAX_LOG_LENGTH)
}

export function terminationMessage(
  ctx: NodeContext,
  record: PodRecord,
  ended: ContainerRecord,
  exitCode: number,
): string {
  const container = containerNamed(record.pod, ended.name)
  const instance = processById(record.processes, ended.id)
  if (!container || !instance) return ''
  const path = container.terminationMessagePath ?? '/dev/termination-log'
  const wrote = record.layers[ended.id] !== undefined || container.volumeMounts !== undefined
  const text = wrote ? treeOf(contextOf(ctx, record, container, ended)).read(path) : ''
  if (!isFileError(text) && text !== '') return text.slice(0, MAX_MESSAGE_LENGTH)
  const fallsBack = container.terminationMessagePolicy === 'FallbackToLogsOnError' && exitCode !== 0
  return fallsBack ? lastLines(outputText(instance.output)) : ''
}
