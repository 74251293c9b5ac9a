/**
 * Serves the container log requests that the API server forwards to a kubelet, with upstream's errors for an
 * unreachable kubelet.
 *
 * Left out: `kubectl logs` of output that the kubelet has rotated away.
 */

import type { Status } from '../api/status.ts'
import { badRequest } from '../apiserver/refusals.ts'
import { type KubeletQuestion, silentKubelet } from '../apiserver/subresources/kubelet.ts'
import { getObject } from '../etcd/store.ts'
import { uidOnMachine } from '../kinds/core/pod/pod-state.ts'
import { recordIn } from '../node/kubelet/resting-pod.ts'
import { type LogOptions, readContainerLog } from '../node/log.ts'
import { latestContainer } from '../node/runtime/runtime.ts'
import { getSorted, hasSorted } from '../std/sorted.ts'
import { instantOf } from '../std/time.ts'
import type { World } from './world.ts'

/** The error for an unreachable kubelet; undefined if it is reachable. */
export function unreachable(world: World, question: KubeletQuestion): Status | undefined {
  const { node } = question
  const machine = getSorted(world.machines, node)
  const isDown = !machine || hasSorted(world.faults.down, node)
  if (!isDown && machine.kubelet.running) return undefined
  const why = isDown ? 'no route to host' : 'connection refused'
  return silentKubelet(question, machine?.identity.address ?? node, why)
}

export function uidOf(world: World, { namespace, pod }: KubeletQuestion): string {
  const found = getObject(world.server.store, 'pods', `${namespace}/${pod}`)
  return found ? uidOnMachine(found) : ''
}

const numberIn = (parameters: KubeletQuestion['parameters'], name: string): number | undefined => {
  const text = parameters[name]
  return typeof text === 'string' && /^\d+$/.test(text) ? Number(text) : undefined
}

export const isOn = (value: unknown): boolean => value !== undefined && value !== 'false' && value !== '0'

export const follows = ({ parameters }: KubeletQuestion): boolean => isOn(parameters.follow)

export function logOptions({ parameters }: KubeletQuestion, world: World): LogOptions {
  const [tailLines, limitBytes] = [numberIn(parameters, 'tailLines'), numberIn(parameters, 'limitBytes')]
  const sinceSeconds = numberIn(parameters, 'sinceSeconds')
  const sinceTime =
    sinceSeconds === undefined ? instantOf(String(parameters.sinceTime ?? '')) : world.now - sinceSeconds * 1000
  return {
    previous: isOn(parameters.previous),
    timestamps: isOn(parameters.timestamps),
    ...(tailLines !== undefined && { tailLines }),
    ...(limitBytes !== undefined && { limitBytes }),
    ...(sinceTime !== undefined && { sinceTime }),
  }
}

/** Whether the log is complete because its container is not running. */
export function isLogAtEnd(world: World, question: KubeletQuestion): boolean {
  const record = recordIn(getSorted(world.machines, question.node)!, uidOf(world, question))
  const latest = record && latestContainer(record.runtime, question.container)
  return latest?.state !== 'running' || isOn(question.parameters.previous)
}

export function logText(world: World, question: KubeletQuestion, options: LogOptions): string | Status {
  const silent = unreachable(world, question)
  if (silent) return silent
  const machine = getSorted(world.machines, question.node)!
  const answer = readContainerLog(machine, uidOf(world, question), question.container, options)
  return 'problem' in answer ? badRequest(answer.problem) : answer.text
}
