/**
 * Turns a seed and causes into the plan of a drill.
 * It draws the application from the seed, and asks each cause for its incident.
 */

import { drawForSeed, pick } from '../../engine/std/draw.ts'
import { type Application, drawFeatures } from './application.ts'
import { BLUEPRINTS } from './applications/index.ts'
import { type AnyCause, applicationsOf, type Choose, type PlannedIncident, STAGES, SYMPTOMS } from './cause.ts'
import { formatCode, parseCode, type Selection, selectedApplication } from './code.ts'
import { type Oddity, odditiesOf } from './oddities.ts'
import type { Level } from './topics.ts'

export interface Plan {
  readonly code: string
  readonly level: Level
  readonly app: Application
  /** In the order of fixing. */
  readonly incidents: readonly PlannedIncident[]
  readonly oddities: readonly Oddity[]
}

const byStage = (one: AnyCause, other: AnyCause): number => STAGES.indexOf(one.stage) - STAGES.indexOf(other.stage)

/** Undefined if the causes cannot be combined. */
export function planOf(selection: Selection): Plan | undefined {
  const { seed } = selection
  const application = selectedApplication(selection)
  const causes = selection.causes.toSorted(byStage)
  if (!causes.every((cause) => applicationsOf(cause).includes(application))) return undefined
  const required = causes.flatMap(({ requires = [] }) => requires)
  const excluded = causes.flatMap(({ excludes = [] }) => excludes)
  if (required.some((feature) => excluded.includes(feature))) return undefined
  if (causes.length > 1 && causes.some(({ isAlone }) => isAlone)) return undefined
  const blueprint = BLUEPRINTS[application]
  const features = drawFeatures(seed, required, excluded).filter((name) => blueprint.features.includes(name))
  const app = blueprint.draw(seed, features)
  const draw = drawForSeed(seed)
  const incidents = causes.map((cause) => {
    const choose: Choose = (purpose, items) => pick(items, draw('cause', cause.id, purpose))
    return { ...cause.incident(app, choose), cause }
  })
  const level = causes.length as Level
  return {
    code: formatCode({ application, seed, causes }),
    level,
    app,
    incidents,
    oddities: odditiesOf(app, level, blueprint.oddities(app)),
  }
}

/** This is not checked when a code is opened, so a later addition to `touches` does not invalidate a code. */
export function isCompatible({ incidents }: Plan): boolean {
  const claimed = incidents.flatMap(({ cause, touches }) => [`stage ${cause.stage}`, ...new Set(touches)])
  return (
    new Set(claimed).size === claimed.length &&
    !incidents.some(({ conflictsWith }, at) => conflictsWith?.(incidents.slice(0, at), incidents.slice(at + 1)))
  )
}

export function planOfCode(code: string): Plan | string {
  const selection = parseCode(code)
  if (typeof selection === 'string') return selection
  const plan = new Set(selection.causes).size === selection.causes.length ? planOf(selection) : undefined
  return plan?.code === code
    ? plan
    : `The drill code "${code}" names causes that cannot be combined. Start a new drill.`
}

/** The incident that the pager reports. */
export const worstOf = ({ incidents }: Plan): PlannedIncident =>
  incidents.reduce((worst, one) => (SYMPTOMS.indexOf(one.symptom) < SYMPTOMS.indexOf(worst.symptom) ? one : worst))
