/**
 * Groups controllers by client identity, which is all that a recording distinguishes. Controllers that share an
 * identity are replayed as one controller with the union of their keys.
 */

import type { Key } from '../../../engine/api/object.ts'
import type { Change, Controller, View } from '../../../engine/client/controller.ts'
import '../../../engine/parts/index.ts'

export interface ControllerGroup extends Controller {
  /** The `source.component` of the Events emitted while syncing a key. */
  readonly sourceFor: (key: Key) => string
}

/** The identity as it appears in recordings. */
export function identityOf(controller: Controller): string {
  const { identity, name } = controller
  return (identity ?? name).replace(/^system:/, '')
}

const sourceOf = (controller: Controller): string => controller.eventSource ?? identityOf(controller)

const singleGroup = (controller: Controller): ControllerGroup => ({
  ...controller,
  name: identityOf(controller),
  sourceFor: () => sourceOf(controller),
})

/** Splits a key prefixed with the index of its controller, such as `1 demo-b`. */
const split = (key: Key): readonly [number, Key] => {
  const space = key.indexOf(' ')
  return [Number(key.slice(0, space)), key.slice(space + 1)]
}

function mergedWatchHandler(controllers: readonly Controller[], resource: string) {
  return (change: Change, view: View): readonly Key[] =>
    controllers.flatMap(({ watches }, number) =>
      (watches[resource]?.(change, view) ?? []).map((key) => `${number} ${key}`),
    )
}

function mergeControllers(controllers: readonly Controller[]): ControllerGroup {
  const resources = new Set(controllers.flatMap(({ watches }) => Object.keys(watches)))
  return {
    name: identityOf(controllers[0]!),
    workers: 1,
    watches: Object.fromEntries(
      [...resources].map((resource) => [resource, mergedWatchHandler(controllers, resource)]),
    ),
    reconcile: (view, key, memory) => {
      const [number, own] = split(key)
      return controllers[number]!.reconcile(view, own, memory)
    },
    sourceFor: (key) => sourceOf(controllers[split(key)[0]]!),
  }
}

export function groupByIdentity(controllers: readonly Controller[]): readonly ControllerGroup[] {
  const byIdentity = new Map<string, Controller[]>()
  for (const controller of controllers)
    byIdentity.set(identityOf(controller), [...(byIdentity.get(identityOf(controller)) ?? []), controller])
  return [...byIdentity.values()].map((group) =>
    group.length === 1 ? singleGroup(group[0]!) : mergeControllers(group),
  )
}
