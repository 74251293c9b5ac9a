/**
 * Lists the zones, nodes or workloads for the steps with `forEach`, and makes the Check that tests one of them.
 *
 * Each value gets the whole Check from the same start, with its own `runs` and its own search for faults. Conditions
 * cannot read the value. If steps have different `forEach`, every combination is tried, up to `MAX_COMBINATIONS` in
 * search-each-value.ts.
 */

import { keyOf } from '../../../api/object.ts'
import type { Deployment } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import type { World } from '../../../cluster/world.ts'
import { targetTypeOf } from '../../../search/faults/catalogue.ts'
import type { FaultKind } from '../../../search/faults/kinds.ts'
import { nodeLabelsOf, remainingNodes } from '../../../search/faults/targets.ts'
import { unique } from '../../../std/lists.ts'
import { shellWord } from '../../../std/shell-word.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import { isBuiltIn } from '../../model/objects/identity.ts'
import type { CheckFile, ForEachSubject, Step, StepFault } from '../file/check-file.ts'
import { podsOfTitledWorkload } from '../run/step-faults.ts'

export interface StepValue {
  readonly subject: ForEachSubject
  /** `zone a`, `node-1` or `Deployment shop/web` */
  readonly title: string
  readonly variables: Readonly<Record<string, string>>
  readonly targetOf: (fault: FaultKind) => Pick<StepFault, 'target' | 'all' | 'workload'>
}

const zoneValues = (world: World): readonly StepValue[] =>
  unique(remainingNodes(world).flatMap((node) => nodeLabelsOf(world, node)[ZONE_LABEL] ?? [])).map((zone) => ({
    subject: 'zone',
    title: `zone ${zone}`,
    variables: { zone },
    targetOf: () => ({ target: `${ZONE_LABEL}=${zone}`, all: true }),
  }))

const nodeValues = (world: World): readonly StepValue[] =>
  remainingNodes(world).map((node) => {
    // Only a selector cuts a node off from all the others.
    const selector = `${HOSTNAME_LABEL}=${nodeLabelsOf(world, node)[HOSTNAME_LABEL]}`
    return {
      subject: 'node',
      title: node,
      variables: { node },
      targetOf: (fault) => ({ target: targetTypeOf(fault) === 'pair of nodes' ? selector : node }),
    }
  })

/** The kinds that keep their Pods running, and that `kubectl rollout` accepts. */
const LONG_RUNNING_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet']

const workloadValues = ({ applied }: DeployedCluster): readonly StepValue[] =>
  applied
    .filter(({ manifest }) => LONG_RUNNING_KINDS.some((kind) => isBuiltIn(manifest, kind)))
    .map(({ object }) => {
      const { kind, metadata, spec } = object as Deployment
      const title = `${kind} ${keyOf(object)}`
      const labels = Object.entries(spec?.selector.matchLabels ?? spec?.template.metadata?.labels ?? {})
      return {
        subject: 'workload',
        title,
        variables: { workload: `${kind.toLowerCase()}/${metadata.name}`, namespace: metadata.namespace! },
        targetOf: () => ({ target: labels.map((label) => label.join('=')).join(','), workload: title }),
      }
    })

export function stepValuesOf(
  subject: ForEachSubject,
  { steps }: CheckFile,
  deployed: DeployedCluster,
): readonly StepValue[] {
  const { world } = deployed
  if (subject !== 'workload') return subject === 'zone' ? zoneValues(world) : nodeValues(world)
  const needsPods = steps.some((step) => step.forEach === subject && 'fault' in step)
  return workloadValues(deployed).filter(({ title }) => !needsPods || podsOfTitledWorkload(world, title).length > 0)
}

function stepWithValue({ forEach: _, ...step }: Step, { variables, targetOf }: StepValue): Step {
  if ('fault' in step) return { ...step, ...targetOf(step.fault) }
  const assignments = Object.entries(variables).map(([name, value]) => `${name}=${shellWord(value)}`)
  return 'run' in step ? { ...step, run: `export ${assignments.join(' ')}; ${step.run}` } : step
}

const forEachDomainOf = ({ steps }: CheckFile): CheckFile['forEachDomain'] =>
  (['zone', 'node'] as const).find((domain) => steps.some((step) => step.forEach === domain))

export const checkWithValues = (check: CheckFile, values: readonly StepValue[]): CheckFile => ({
  ...check,
  values: values.map(({ title }) => title),
  forEachDomain: forEachDomainOf(check),
  steps: check.steps.map((step) => {
    const value = values.find(({ subject }) => subject === step.forEach)
    return value ? stepWithValue(step, value) : step
  }),
})
