/**
 * The REST strategy for one version of a custom resource, derived from its CRD.
 *
 * Upstream:
 * staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/{strategy,status_strategy,validator}.go
 */

import { equalJson } from '../equal.ts'
import type { AnyStrategy } from '../kind.ts'
import type { Draft, KubeObject } from '../object.ts'
import type { Problem } from '../problem.ts'
import type { ServedKind } from '../schema.ts'
import { failure, type Status } from '../status.ts'
import type { CustomResourceDefinition } from '../types.generated.ts'
import { invalid } from '../validate/problems.ts'
import type { Before } from './before.ts'
import { customColumns, selectableFields } from './columns.ts'
import { hasCondition } from './conditions.ts'
import { type Convert, convertedElsewhere } from './elsewhere.ts'
import { isJsonMap, type Schema } from './inside.ts'
import { embeddedProblems, listProblems } from './invariants.ts'
import { schemaProblems } from './match.ts'
import { pruned } from './prune.ts'
import { known, schemaOf } from './read.ts'
import { ruleProblems } from './rules.ts'
import { scaleProblems } from './scale.ts'

type Custom = KubeObject & Draft

const withStatus = (object: Custom, status: unknown): Custom => {
  const { status: _, ...rest } = object
  return status === undefined ? rest : { ...rest, status }
}

/** Conversion prunes fields that the target version does not declare. */
function versions(
  { spec }: CustomResourceDefinition,
  served: ServedKind,
): Pick<AnyStrategy, 'toStored' | 'fromStored'> {
  const schemas = new Map(spec.versions.map((version) => [`${spec.group}/${version.name}`, schemaOf(version)]))
  const inVersion: Convert = served.custom!.asksWebhook
    ? convertedElsewhere
    : (object, apiVersion) => ({ ...object, apiVersion })
  const converted: Convert = (object, apiVersion) =>
    object.apiVersion === apiVersion ? object : pruned(inVersion(object, apiVersion), schemas.get(apiVersion) ?? {})
  const stored = `${spec.group}/${served.custom!.stored}`
  return {
    toStored: (object) => converted(object, stored) as unknown as KubeObject,
    fromStored: (object, apiVersion) =>
      converted(known(object, schemas.get(object.apiVersion) ?? {}), apiVersion) as unknown as KubeObject,
  }
}

const ENDING = 'create not allowed while custom resource definition is terminating'

const isEnding = (definition: CustomResourceDefinition): boolean =>
  definition.metadata.deletionTimestamp !== undefined || hasCondition(definition, 'Terminating')

function ending({ plural, group }: ServedKind, { metadata: { name } }: KubeObject): Status {
  const message = `${plural}.${group} ${JSON.stringify(name)} is forbidden: ${ENDING}`
  return failure(403, 'Forbidden', message, { ...(name && { name }), group, kind: plural })
}

/** A status update changes nothing else, not even labels. */
const onlyStatus = (object: Custom, old: Custom): Custom => {
  const { managedFields, resourceVersion } = object.metadata
  const { managedFields: _, ...metadata } = old.metadata
  const kept = { ...old, metadata: { ...metadata, resourceVersion, ...(managedFields && { managedFields }) } }
  return withStatus(kept, object.status)
}

function doors(definition: CustomResourceDefinition, served: ServedKind): Partial<AnyStrategy> {
  const hasStatus = served.custom!.subresources?.status !== undefined
  return {
    prepareCreate: (object) => {
      if (isEnding(definition)) return ending(served, object)
      return hasStatus ? withStatus(object, undefined) : object
    },
    prepareUpdate: (object, old, subresource) => {
      if (subresource === 'status') return onlyStatus(object, old)
      return hasStatus ? withStatus(object, old.status) : object
    },
    bumpsGeneration: (object, old) => !equalJson({ ...object, metadata: null }, { ...old, metadata: null }),
  }
}

const hasRules = (schema: unknown): boolean =>
  Array.isArray(schema)
    ? schema.some(hasRules)
    : isJsonMap(schema) && ('x-kubernetes-validations' in schema || Object.values(schema).some(hasRules))

const NOT_CHECKED =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'

/** Errors of these types prevent CEL rules from running. */
const BLOCKING: readonly Problem['type'][] = [
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]

function withRules(problems: readonly Problem[], schema: Schema, object: Custom, before?: Before): readonly Problem[] {
  if (!hasRules(schema)) return problems
  const isBlocked = problems.some(({ type }) => BLOCKING.includes(type))
  return [...problems, ...(isBlocked ? [invalid('<nil>', null, NOT_CHECKED)] : ruleProblems(object, schema, before))]
}

/** Prefixes an error's path with `status`. */
const inStatus = (problem: Problem): Problem => ({
  ...problem,
  field: problem.field === '<nil>' ? 'status' : `status.${problem.field}`,
})

function statusProblems(object: Custom, old: Custom, schema: Schema): readonly Problem[] {
  const status = schema.properties?.status
  if (!status || object.status === undefined) return []
  return schemaProblems(object.status, status, { value: old.status }).map(inStatus)
}

function rules({ custom }: ServedKind): Partial<AnyStrategy> {
  const schema = schemaOf(custom!)
  const scale = custom!.subresources?.scale
  const promises = (object: Custom) => [...scaleProblems(object, scale), ...embeddedProblems(object, schema)]
  return {
    validate: (object) =>
      withRules(
        [...schemaProblems(object, schema), ...promises(object), ...listProblems(object, schema)],
        schema,
        object,
      ),
    validateUpdate: (object, old, subresource) => {
      const own =
        subresource === 'status'
          ? statusProblems(object, old, schema)
          : [...schemaProblems(object, schema, { value: old }), ...promises(object)]
      const lists = listProblems(old, schema).length > 0 ? [] : listProblems(object, schema)
      return withRules([...own, ...lists], schema, object, { value: old })
    },
  }
}

export const customStrategy = (definition: CustomResourceDefinition, served: ServedKind): AnyStrategy => ({
  resource: definition.metadata.name,
  needsResourceVersion: true,
  plainFinalizers: true,
  fields: selectableFields(served.custom!.selectableFields),
  ...customColumns(served.custom!.additionalPrinterColumns),
  ...versions(definition, served),
  ...doors(definition, served),
  ...rules(served),
})
