/** The suspects for requests that do not reach the Pods which could serve them. */
import type { StaleAddress } from '../../../../diagnosis/outages/stale-addresses.ts'
import { jsonTextAt } from '../../../../std/json-value.ts'
import { setField } from '../../../model/applications/remedy.ts'
import type { Subject, Suspect } from '../experiment.ts'
import { workloadsOf } from '../targets.ts'

export function staleAddressSuspects(subject: Subject, { proxy, service }: StaleAddress): readonly Suspect[] {
  const { namespace = '', name } = service.metadata
  const workloads = workloadsOf(subject)
  const client = workloads.find(({ model }) => model.workload === proxy)?.model.name ?? proxy
  const manifest = subject.index.find('Service', namespace, name)?.manifest
  if (!manifest) return []
  const field = ['spec', 'clusterIP']
  // The Pods of a StatefulSet have their names from its headless Service.
  const namesPods = workloads.some(
    (one) => one.namespace === namespace && jsonTextAt(one.object, 'spec', 'serviceName') === name,
  )
  const fix = {
    summary: `remove clusterIP: None from the Service ${name}`,
    changes: [setField(manifest, field, undefined)],
    caveat: 'The Service has to be deleted and created again, and its name then no longer lists the Pods.',
    needsDecision: true,
  } as const
  return [
    {
      type: 'stale-address',
      manifest,
      field,
      cause: `nginx in ${client} resolves the headless Service ${name} only once, and keeps the old address of its Pod`,
      fixes: namesPods ? [] : [fix],
      suggestion: `Let ${client} use a Service with a cluster IP, or give nginx a resolver and put the name in a variable.`,
    },
  ]
}
