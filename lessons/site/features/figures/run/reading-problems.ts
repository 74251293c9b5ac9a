/** Finds misspelt resources and field paths in what a diagram reads. They would match nothing, and show no error. */
import type { Schema } from '#engine/api/custom/structural.ts'
import type { FieldType, ServedKind } from '#engine/api/schema.ts'
import { resourceNameOf, typeOf } from '#engine/api/schema-table.ts'
import { kindsIn } from '#engine/apiserver/resources.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { MEMBERS } from '#engine/grading/etcd-members.ts'
import { parsePath } from '#engine/grading/selection.ts'
import { getOwn } from '#engine/std/own.ts'
import type { Figure, Reading } from '../file/figure.ts'

type Steps = ReturnType<typeof parsePath>

/** `[type=Ready]` names a field too, so the path forks there. Returns the steps that follow in an item of the list. */
const stepsInItem = ([step, ...rest]: Steps): readonly Steps[] =>
  typeof step === 'object' ? [parsePath(step.field), rest] : [rest]

function hasBuiltInPath(type: FieldType | undefined, steps: Steps): boolean {
  const [step, ...rest] = steps
  if (!type || step === undefined) return type !== undefined
  if ('scalar' in type) return type.scalar === 'any'
  if (typeof step !== 'string')
    return 'list' in type && stepsInItem(steps).every((next) => hasBuiltInPath(type.list, next))
  if ('list' in type) return false
  return hasBuiltInPath('map' in type ? type.map : getOwn(typeOf(type.type).fields, step)?.fieldType, rest)
}

function hasCustomPath(schema: Schema | undefined, steps: Steps): boolean {
  const [step, ...rest] = steps
  if (!schema || step === undefined) return schema !== undefined
  if (schema['x-kubernetes-preserve-unknown-fields'] || schema.additionalProperties) return true
  if (typeof step === 'string') return hasCustomPath(getOwn(schema.properties, step), rest)
  return stepsInItem(steps).every((next) => hasCustomPath(schema.items as Schema | undefined, next))
}

/** The `type` of a custom resource covers its metadata. */
const hasPath = ({ type, custom }: ServedKind, steps: Steps): boolean =>
  hasBuiltInPath({ type }, steps) || hasCustomPath(custom?.schema?.openAPIV3Schema, steps)

function problemOf({ resource, path = '', where }: Reading, kinds: readonly ServedKind[]): string | undefined {
  if (resource === MEMBERS) return undefined
  const kind = kinds.find((one) => resourceNameOf(one) === resource)
  if (!kind) return `the cluster has no resource "${resource}". Use the plural and the group, as in deployments.apps.`
  const wrong = [path, ...Object.keys(where)].find((one) => !hasPath(kind, parsePath(one)))
  return wrong && `${kind.kind} has no field "${wrong}". "kubectl explain ${resource}" lists its fields.`
}

export function readingProblems({ readings, show: { picture } }: Figure, world: World): readonly string[] {
  const triggers = picture?.sequence?.messages ?? picture?.['control-loop']?.rules ?? []
  const at = (place: string, reading: Reading): readonly string[] => {
    const problem = problemOf(reading, kindsIn(storeOf(world)))
    return problem ? [`${place}: ${problem}`] : []
  }
  return [
    ...Object.entries(readings).flatMap(([name, reading]) => at(`readings.${name}`, reading)),
    ...triggers.flatMap(({ object }) => at(`show.picture.${picture?.name}, "object"`, object)),
  ]
}
