/**
 * What a container receives from the kubelet, as far as the manifests show it: its variables, its commands and its files. It needs no
 * cluster.
 * Each text keeps its origin. The expansion of variables and the projection of files are shared with the kubelet.
 */
import type { ContainerWithPath } from '../../../api/pod-template.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { receivedCommandsOf } from './commands.ts'
import { type ConfigInventory, configLookupIn } from './config-objects.ts'
import { type ReceivedMount, receivedMountsOf } from './mounts.ts'
import { type ReceivedVariables, receivedVariablesOf } from './variables.ts'

export interface ReceivedContainer extends ContainerWithPath, ReceivedVariables {
  readonly workload: Workload
  readonly commands: ReturnType<typeof receivedCommandsOf>
  readonly mounts: readonly ReceivedMount[]
}

export function receivedContainerOf(
  workload: Workload,
  placed: ContainerWithPath,
  inventories: readonly ConfigInventory[],
): ReceivedContainer {
  const lookUp = configLookupIn(inventories, workload.namespace)
  const environment = receivedVariablesOf(workload, placed, lookUp)
  return {
    ...placed,
    ...environment,
    workload,
    commands: receivedCommandsOf(workload.manifest, placed, environment.variables),
    mounts: receivedMountsOf(workload.spec, placed.container, lookUp),
  }
}
