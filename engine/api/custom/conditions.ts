/**
 * Status conditions of a CustomResourceDefinition.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apihelpers/helpers.go
 */
import type { CustomResourceDefinition } from '../types.generated.ts'

export type ConditionType = 'NamesAccepted' | 'Established' | 'Terminating'

export const hasCondition = ({ status }: CustomResourceDefinition, type: ConditionType): boolean =>
  status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false
