/** Decides when the properties of a user are judged: after writes, and also when something else changes that they read. */
import { storeOf, type World } from '../../cluster/world.ts'
import { indexProperties } from '../../search/property.ts'
import { type PropertyRun, type RunProperties, reportViolation } from '../../search/property-run.ts'
import { remainingDoubt } from './coverage.ts'
import type { Judgement } from './judge.ts'
import type { Property } from './types.ts'

type StateProperty = Property & { readonly judgeState: (world: World) => Judgement }

const isAboutState = (property: Property): property is StateProperty => 'judgeState' in property

/** `takeMarks` returns what the writes since its last call add to the coverage. */
type WriteProperty = Property & { readonly takeMarks: () => readonly string[] }

const isAboutWrites = (property: Property): property is WriteProperty => 'takeMarks' in property

/** In the `covered` of a run, it says that some predicate reads the nodes or the network. */
const READS_NODES = '\0nodes'

/** Judges the properties without a write, as for the initial state. `eventually` has its deadline, and only adds to the coverage. */
export function judgeCurrentState(run: PropertyRun, properties: readonly Property[]): void {
  for (const property of properties.filter(isAboutState)) {
    if ('sometimes' in property && run.covered.has(property.description) && !remainingDoubt(run.covered, property))
      continue
    const { isExercised, violations, marks, readsNodes } = property.judgeState(run.world)
    for (const mark of marks) run.covered.add(mark)
    if (readsNodes) run.covered.add(READS_NODES)
    if ('eventually' in property) continue
    if (isExercised) run.covered.add(property.description)
    // The write that led to this state has reported the first violation.
    const isReported = run.violations.some(({ description }) => description === property.description)
    for (const violation of violations.slice(isReported ? 1 : 0)) reportViolation(run, property, violation)
  }
}

export const indexUserProperties = (properties: readonly Property[]): RunProperties => ({
  ...indexProperties(properties),
  afterFact: (run, before, { type }) => {
    const hasWritten = storeOf(before).collections !== storeOf(run.world).collections
    if (hasWritten)
      for (const mark of properties.filter(isAboutWrites).flatMap(({ takeMarks }) => takeMarks())) run.covered.add(mark)
    if (hasWritten || type === 'traffic/due' || run.covered.has(READS_NODES)) judgeCurrentState(run, properties)
  },
})
