/**
 * Type-checks the CEL expressions of each ValidatingAdmissionPolicy, and writes the warnings to its status.
 *
 * Upstream: pkg/controller/validatingadmissionpolicystatus/controller.go
 */

import { discovered } from '../../api/custom/custom-resources.ts'
import { cel } from '../../api/expressions/lazy.ts'
import type { Key } from '../../api/object.ts'
import { allServed } from '../../api/schema-table.ts'
import type { CustomResourceDefinition, ValidatingAdmissionPolicy } from '../../api/types.generated.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { requestCommand } from '../requests.ts'

const POLICIES = 'validatingadmissionpolicies.admissionregistration.k8s.io'
const DEFINITIONS = 'customresourcedefinitions.apiextensions.k8s.io'

function servedIn(view: View) {
  const definitions = view.list<CustomResourceDefinition>(DEFINITIONS)
  return definitions.length === 0 ? allServed() : [...allServed(), ...discovered(definitions)]
}

function reconcile(view: View, name: Key): readonly Command[] {
  const policy = view.get<ValidatingAdmissionPolicy>(POLICIES, name)
  const observedGeneration = policy?.metadata.generation ?? 0
  if (!policy?.spec || policy.status?.observedGeneration === observedGeneration) return []
  const expressionWarnings = cel().typeWarnings(policy.spec, servedIn(view))
  const body = {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name },
    status: { observedGeneration, typeChecking: expressionWarnings.length > 0 ? { expressionWarnings } : {} },
  }
  const options = { fieldManager: 'validatingadmissionpolicy-status', force: true }
  return [
    requestCommand({
      verb: 'patch',
      patchType: 'apply',
      resource: POLICIES,
      subresource: 'status',
      name,
      body,
      options,
    }),
  ]
}

export const policyStatusController: Controller = {
  name: 'validatingadmissionpolicy-status-controller',
  workers: 5,
  watches: { [POLICIES]: ({ key }) => [key] },
  reconcile,
}
