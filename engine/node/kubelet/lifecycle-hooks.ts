/**
 * The postStart and preStop lifecycle hooks, with exec, httpGet and sleep handlers.
 *
 * Upstream: pkg/kubelet/lifecycle/handlers.go
 * Left out: HTTP headers other than those in the spec.
 */
import type { LifecycleHandler } from '../../api/types.generated.ts'
import { isFetchFailure } from '../../images/program.ts'
import { seconds } from '../../std/time.ts'
import type { HookName } from '../fact.ts'
import { type NodeContext, scheduleAfter } from '../node-context.ts'
import { type ContainerRecord, readySandbox, withoutProcess } from '../runtime/cri.ts'
import { containerNamed } from './container-kind.ts'
import { portNumber } from './container-ports.ts'
import { askPod, execute } from './container-process.ts'

import type { PodRecord } from './pod-record.ts'

const hookProcess = (container: ContainerRecord, hook: HookName): string => `${container.id} ${hook}`

type Finish = (delay: number, problem?: string) => void

const hookCompleter =
  (ctx: NodeContext, record: PodRecord, container: ContainerRecord, hook: HookName): Finish =>
  (delay, problem) =>
    scheduleAfter(ctx, delay, {
      type: 'hook/finished',
      pod: record.pod.metadata.uid,
      container: container.id,
      hook,
      ...(problem !== undefined && { problem }),
    })

export function runHook(
  ctx: NodeContext,
  record: PodRecord,
  container: ContainerRecord,
  hook: HookName,
  handler: LifecycleHandler,
): PodRecord {
  const finish = hookCompleter(ctx, record, container, hook)
  if (handler.exec) return runExecHandler(ctx, record, container, hook, handler.exec.command ?? [], finish)
  if (handler.httpGet) return runHttpHandler(ctx, record, container, handler.httpGet, finish)
  finish(seconds(Number(handler.sleep?.seconds ?? 0)))
  return record
}

function runExecHandler(
  ctx: NodeContext,
  record: PodRecord,
  container: ContainerRecord,
  hook: HookName,
  command: readonly string[],
  finish: Finish,
): PodRecord {
  const result = execute(ctx, record, container, hookProcess(container, hook), { is: 'hook', hook }, command)
  if (!('problem' in result)) return result
  finish(50, result.problem)
  return record
}

type HttpGet = NonNullable<LifecycleHandler['httpGet']>

function runHttpHandler(
  ctx: NodeContext,
  record: PodRecord,
  container: ContainerRecord,
  { host, port, path, scheme, httpHeaders }: HttpGet,
  finish: Finish,
): PodRecord {
  const spec = containerNamed(record.pod, container.name)
  const number = (spec && portNumber(spec, port)) ?? 0
  const ip = readySandbox(record.runtime)?.ip || ctx.machine.identity.address
  const headers = (httpHeaders ?? []).map(({ name, value }) => [name, value] as const)
  const request = {
    method: 'GET',
    path: path ?? '/',
    headers,
    body: '',
    remote: `${ctx.machine.identity.address}:40000`,
    local: `${ip}:${number}`,
  }
  const { record: updated, response } = askPod(ctx, record, number, request)
  const url = `${(scheme ?? 'HTTP').toLowerCase()}://${host || ip}:${number}${path ?? '/'}`
  if (isFetchFailure(response)) finish(5, `Get "${url}": dial tcp ${ip}:${number}: connect: connection refused`)
  else finish(response.after ?? 5)
  return updated
}

/** Kills the process of a preStop hook that timed out. */
export const abandonHook = (record: PodRecord, container: ContainerRecord): PodRecord => ({
  ...record,
  processes: withoutProcess(record.processes, hookProcess(container, 'preStop')),
})
