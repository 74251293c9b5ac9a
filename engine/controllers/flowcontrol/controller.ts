/**
 * Sets the Dangling condition of each FlowSchema, depending on whether its PriorityLevelConfiguration exists. It runs
 * in the API server.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/util/flowcontrol/apf_controller.go (syncOne)
 */
import type { Key } from '../../api/object.ts'
import type { FlowSchema, PriorityLevelConfiguration } from '../../api/types.generated.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { timestamp } from '../../std/time.ts'
import { requestCommand } from '../requests.ts'

const SCHEMAS = 'flowschemas.flowcontrol.apiserver.k8s.io'
const LEVELS = 'prioritylevelconfigurations.flowcontrol.apiserver.k8s.io'

/** The default priority levels, which count as existing even before they are stored. */
const DEFAULT_LEVELS: readonly string[] = [
  'catch-all',
  'exempt',
  'global-default',
  'leader-election',
  'node-high',
  'system',
  'workload-high',
  'workload-low',
]

const levelExists = (view: View, level: string): boolean =>
  view.get<PriorityLevelConfiguration>(LEVELS, level) !== undefined ||
  (DEFAULT_LEVELS.includes(level) && view.list(LEVELS).length < DEFAULT_LEVELS.length)

const referencingSchemas = ({ key }: Change, view: View): readonly Key[] =>
  view
    .list<FlowSchema>(SCHEMAS)
    .filter(({ spec }) => spec?.priorityLevelConfiguration.name === key)
    .map(({ metadata }) => metadata.name)

function reconcile(view: View, name: Key): readonly Command[] {
  const schema = view.get<FlowSchema>(SCHEMAS, name)
  const level = schema?.spec?.priorityLevelConfiguration.name
  if (!schema || level === undefined) return []
  const [status, reason, end] = levelExists(view, level)
    ? ['False', 'Found', 'it exists']
    : ['True', 'NotFound', 'there is no such object']
  const current = schema.status?.conditions?.find(({ type }) => type === 'Dangling')
  if (current?.status === status) return []
  const message = `This FlowSchema references the PriorityLevelConfiguration object named ${JSON.stringify(level)} ${reason === 'Found' ? 'and' : 'but'} ${end}`
  const condition = { type: 'Dangling', status, reason, message, lastTransitionTime: timestamp(view.now) }
  const { apiVersion, kind } = schema
  const body = { apiVersion, kind, metadata: { name }, status: { conditions: [condition] } }
  const options = { fieldManager: 'api-priority-and-fairness-config-consumer-v1', force: true }
  return [
    requestCommand({
      verb: 'patch',
      patchType: 'apply',
      resource: SCHEMAS,
      subresource: 'status',
      name,
      body,
      options,
    }),
  ]
}

export const flowSchemaController: Controller = {
  name: 'flow-schema-controller',
  runsInApiServer: true,
  workers: 1,
  watches: { [SCHEMAS]: ({ key }: Change) => [key], [LEVELS]: referencingSchemas },
  reconcile,
}
