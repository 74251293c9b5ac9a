/** Keeps the plan from calling an object new only because it could not be read from a real cluster. */
import type { Application } from '../../model/applications/application.ts'
import { kindInTitle } from '../../model/objects/identity.ts'
import type { ChangeResult } from '../../model/results/change-result.ts'
import { withOnlyChangesOfObjects } from './unrendered.ts'

/** Objects of these kinds request no resources, and open no connections. */
const HOLDS_ONLY_DATA = /^(Secret|ConfigMap)$/

export function withoutUnreadObjects(change: ChangeResult, after: Application | undefined): ChangeResult {
  const { plan, tool } = change
  const unread = new Set(after?.unreadObjects)
  const unknown = plan?.objects.filter(({ action, object }) => action === 'create' && unread.has(object)) ?? []
  if (!plan || unknown.length === 0) return change
  const objects = plan.objects.filter((one) => !unknown.includes(one))
  if (objects.every(({ hook }) => hook !== undefined)) return { status: 'changed', tool, isIncomplete: true }
  const isOnlyData = unknown.every(({ object }) => HOLDS_ONLY_DATA.test(kindInTitle(object)))
  const knownPlan = isOnlyData ? { ...plan, objects } : withOnlyChangesOfObjects(plan, objects)
  return { ...change, plan: knownPlan, isIncomplete: true }
}
