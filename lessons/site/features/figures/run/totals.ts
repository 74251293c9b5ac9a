/** Counts what happens in a figure after each input of the reader. */
import type { World } from '#engine/cluster/world.ts'
import type { Millis } from '#engine/std/time.ts'
import type { Figure } from '../file/figure.ts'
import type { FrameRequest } from '../protocol.ts'
import { podCounts } from './objects.ts'
import { isFailure, isSuccess } from './requests.ts'
import type { FigureRun, Totals } from './state.ts'

export function newTotals(figure: Figure, world: World): Totals {
  const { pods, ready } = podCounts(figure, world)
  return {
    served: figure.clients.map(() => 0),
    failed: figure.clients.map(() => 0),
    servedByPod: new Map(),
    downtime: 0,
    recovery: 0,
    untilReady: 0,
    readyBefore: ready,
    mostPods: pods,
    fewestReady: ready,
  }
}

const addByClient = (counts: readonly number[], requests: readonly FrameRequest[]): readonly number[] =>
  counts.map((count, index) => count + requests.filter(({ client }) => client === index).length)

/** Adds a tick of the given length, whose requests have been sent. */
export function countTick(
  { figure, history: { world }, totals, requests, lastInputAt }: FigureRun,
  length: Millis,
): Totals {
  const { pods, ready } = podCounts(figure, world)
  const served = requests.filter(isSuccess)
  const failed = requests.filter(isFailure)
  const servedByPod = new Map(totals.servedByPod)
  for (const { target = '' } of served) servedByPod.set(target, (servedByPod.get(target) ?? 0) + 1)
  const isDegraded = failed.length > 0 || ready < totals.readyBefore
  return {
    served: addByClient(totals.served, served),
    failed: addByClient(totals.failed, failed),
    servedByPod,
    downtime: totals.downtime + (failed.length > 0 ? length : 0),
    recovery: isDegraded ? world.now - lastInputAt : totals.recovery,
    untilReady: ready < pods ? world.now - lastInputAt : totals.untilReady,
    readyBefore: totals.readyBefore,
    mostPods: Math.max(totals.mostPods, pods),
    fewestReady: Math.min(totals.fewestReady, ready),
  }
}
