/**
 * Properties that every working cluster must satisfy, each with a rationale. Tests, graders, manifest checks, the random fault search
 * (`kubefold explore`) and the live display all use them.
 *
 * `check` describes a violation, and returns nothing if the property holds. Most are defined per object,
 * so that only changed objects are checked after each fact.
 *
 * A property is exercised in a run if it had something to judge. `exercised` says when that is. It only feeds the
 * coverage report and never skips a check, so a mistake in it cannot hide a violation.
 */
import type { KubeObject, ResourceName } from '../api/object.ts'
import type { Fact } from '../cluster/fact.ts'
import type { World } from '../cluster/world.ts'
import type { LoggedChange } from '../etcd/store.ts'
import { lazyTable } from '../std/cache.ts'
import type { Millis } from '../std/time.ts'
import { withUniformShape } from '../std/uniform-shape.ts'

export interface Violation {
  /** `Pod default/web-1` */
  readonly object: string
  /** A human-readable description. */
  readonly message: string
}

interface WithRationale {
  readonly because: string
  /** Whether a cluster can exercise the property at all, given its initial world. By default every cluster can. */
  readonly appliesTo?: (world: World) => boolean
}

/** An invariant. It is checked for each changed object of the resource. */
export interface Always extends WithRationale {
  readonly always: string
  readonly of: ResourceName
  /** The part of the object that the invariant depends on. The check is skipped while it is reference-equal. */
  readonly dependsOn?: (object: KubeObject) => unknown
  /** Whether this object is one that the invariant constrains. By default every changed object is. */
  readonly exercised?: (object: KubeObject, world: World) => boolean
  readonly check: (object: KubeObject, world: World) => string | undefined
}

/** A property of every write. */
export interface EachStep extends WithRationale {
  readonly eachStep: string
  /** Only writes of this resource; all when absent. */
  readonly of?: ResourceName
  /** Whether this write is one that the property constrains. By default every write is. */
  readonly exercised?: (change: LoggedChange, world: World, fact: Fact) => boolean
  readonly check: (change: LoggedChange, world: World, fact: Fact) => string | undefined
}

/** A property of state outside the API, such as etcd's Raft logs. It compares the worlds before and after each fact. */
export interface EachFact extends WithRationale {
  readonly eachFact: string
  /** Only facts of this type; all when absent. */
  readonly on?: Fact['type']
  /** Skips the steps that have nothing to judge. It is called once for adjacent properties that share the function. */
  readonly when?: (before: World, after: World, fact: Fact) => boolean
  /** Whether this step is one that the property constrains. */
  readonly exercised: (before: World, after: World, fact: Fact) => boolean
  readonly check: (before: World, after: World, fact: Fact) => Violation | undefined
}

/** A liveness property: it holds again within a deadline after faults stop. */
export interface Eventually extends WithRationale {
  readonly eventually: string
  readonly within: Millis
  /** By default, the longest `within` of all properties is the deadline of each. */
  readonly hasOwnDeadline?: boolean
  /** The resource whose writes `exercised` receives; all when absent. */
  readonly of?: ResourceName
  /**
   * Whether this write gives the cluster something to converge on. The property also counts as exercised if it is
   * false when the faults stop.
   */
  readonly exercised?: (change: LoggedChange, world: World) => boolean
  readonly check: (world: World) => readonly Violation[]
}

/** A coverage property: the search reached this situation at least once. */
export interface Sometimes extends WithRationale {
  readonly sometimes: string
  /** Only writes of this resource; all when absent. */
  readonly of?: ResourceName
  readonly isReached: (change: LoggedChange, world: World) => boolean
}

export type Property = Always | EachStep | EachFact | Eventually | Sometimes

export const always = (description: string, rest: Omit<Always, 'always'>): Property => ({
  always: description,
  ...rest,
})

export const eachStep = (description: string, rest: Omit<EachStep, 'eachStep'>): Property => ({
  eachStep: description,
  ...rest,
})

export const eachFact = (description: string, rest: Omit<EachFact, 'eachFact'>): Property => ({
  eachFact: description,
  ...rest,
})

export const eventually = (description: string, rest: Omit<Eventually, 'eventually'>): Property => ({
  eventually: description,
  ...rest,
})

export const sometimes = (description: string, rest: Omit<Sometimes, 'sometimes'>): Property => ({
  sometimes: description,
  ...rest,
})

export const descriptionOfProperty = (property: Property): string =>
  'always' in property
    ? property.always
    : 'eachStep' in property
      ? property.eachStep
      : 'eventually' in property
        ? property.eventually
        : 'eachFact' in property
          ? property.eachFact
          : property.sometimes

/** A kind of fault, for the coverage report. It counts only if it had an effect. */
export interface FaultEffect {
  readonly name: string
  /** Whether the fault can occur in a cluster, given its initial world. By default it can. */
  readonly appliesTo?: (world: World) => boolean
  /** Whether the fault had an effect in the step from `before` to `after`. */
  readonly fired: (before: World, after: World, fact: Fact) => boolean
}

/** A violation with the property it breaks. */
export interface PropertyViolation extends Violation {
  readonly description: string
  readonly because: string
  readonly at: Millis
}

export const nameOfObject = (kind: string, key: string): string => `${kind} ${key}`

/** The properties to check after a write to one resource. */
export interface ResourceProperties {
  readonly always: readonly Always[]
  readonly eachStep: readonly EachStep[]
  readonly sometimes: readonly Sometimes[]
  /** The liveness properties that a write can exercise. */
  readonly eventually: readonly Eventually[]
}

/** Properties indexed by resource and by type of fact, so that a change checks only the relevant ones. */
export interface PropertyIndex {
  readonly forResource: (resource: ResourceName) => ResourceProperties
  readonly forFact: (type: Fact['type']) => readonly EachFact[]
  readonly eventually: readonly Eventually[]
}

function propertiesFor(properties: readonly Property[], resource: ResourceName): ResourceProperties {
  const relevant = properties.filter((property) => !('of' in property) || property.of === resource)
  return {
    always: withUniformShape(relevant.filter((property) => 'always' in property)),
    eachStep: withUniformShape(relevant.filter((property) => 'eachStep' in property)),
    sometimes: withUniformShape(relevant.filter((property) => 'sometimes' in property)),
    eventually: withUniformShape(
      relevant.filter((property) => 'eventually' in property).filter(({ exercised }) => exercised),
    ),
  }
}

export function indexProperties(properties: readonly Property[]): PropertyIndex {
  const cache = new Map<ResourceName, ResourceProperties>()
  const forResource = (resource: ResourceName): ResourceProperties => {
    const relevant = cache.get(resource) ?? propertiesFor(properties, resource)
    cache.set(resource, relevant)
    return relevant
  }
  const ofFacts = withUniformShape(properties.filter((property) => 'eachFact' in property))
  return {
    forResource,
    forFact: lazyTable((type: Fact['type']) => ofFacts.filter(({ on = type }) => on === type)),
    eventually: properties.filter((property) => 'eventually' in property),
  }
}
