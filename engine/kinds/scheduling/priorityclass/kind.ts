/**
 * The PriorityClass kind, which maps a name to a Pod priority.
 *
 * Upstream: pkg/registry/scheduling/priorityclass, pkg/apis/scheduling/v1/defaults.go
 */

import { defaulter } from '../../../api/defaulting.ts'
import { defineKind } from '../../../api/kind.ts'
import type { PriorityClass } from '../../../api/types.generated.ts'
import { AGE, age, booleanColumn, integer, NAME, text } from '../../columns.ts'
import { validatePriorityClass, validatePriorityClassUpdate } from './validate.ts'

export const priorityClassKind = defineKind<PriorityClass>({
  resource: 'priorityclasses.scheduling.k8s.io',
  defaults: defaulter<PriorityClass>({ preemptionPolicy: 'PreemptLowerPriority' }),
  bumpsGeneration: () => false,
  validate: validatePriorityClass,
  validateUpdate: validatePriorityClassUpdate,
  columns: [NAME, integer('Value'), booleanColumn('Global-Default'), AGE, text('PreemptionPolicy')],
  row: ({ metadata, value, globalDefault, preemptionPolicy }, nowUnix) => [
    metadata.name,
    value ?? 0,
    globalDefault ?? false,
    age(metadata.creationTimestamp, nowUnix),
    preemptionPolicy ?? '',
  ],
})
