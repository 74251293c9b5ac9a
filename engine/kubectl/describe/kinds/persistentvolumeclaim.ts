/**
 * The PersistentVolumeClaim describer, including the Pods that use the claim.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import { accessModesText } from '../../../kinds/core/persistentvolume/access-modes.ts'
import { type TreeMap, treeAt } from '../../../std/tree.ts'
import { askTyped, type Describe, type DescribeRequest, eventsAbout, itemsIn } from '../describer.ts'
import {
  annotationsText,
  eventLines,
  field,
  finalizersText,
  labelLines,
  line,
  listAt,
  longTime,
  mapAt,
  phaseText,
  textAt,
} from '../text.ts'
import { dataSourceText } from '../volumes.ts'

function usersOf({ session, object, chunk }: DescribeRequest): readonly string[] {
  const [namespace, name] = ['namespace', 'name'].map((part) => textAt(object, 'metadata', part))
  return itemsIn(askTyped(session, `/api/v1/namespaces/${namespace}/pods`, { limit: chunk }))
    .filter((pod) =>
      listAt(pod, 'spec', 'volumes').some((volume) => textAt(volume, 'persistentVolumeClaim', 'claimName') === name),
    )
    .map((pod) => textAt(pod, 'metadata', 'name'))
}

function conditionsText(conditions: readonly TreeMap[]): string {
  if (conditions.length === 0) return ''
  const rows = conditions.map((one) =>
    line(
      1,
      [
        `${textAt(one, 'type')} `,
        `${textAt(one, 'status')} `,
        `${longTime(textAt(one, 'lastProbeTime'))} `,
        `${longTime(textAt(one, 'lastTransitionTime'))} `,
        `${textAt(one, 'reason')} `,
        textAt(one, 'message'),
      ].join('\t'),
    ),
  )
  return `Conditions:\n  Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage\n  ----\t------\t-----------------\t------------------\t------\t-------\n${rows.join('')}`
}

export const describePersistentVolumeClaim: Describe = (request) => {
  const { object, nowUnix } = request
  const users = usersOf(request)
  const volume = textAt(object, 'spec', 'volumeName')
  return [
    field('Name', textAt(object, 'metadata', 'name')),
    field('Namespace', textAt(object, 'metadata', 'namespace')),
    field('StorageClass', textAt(object, 'spec', 'storageClassName')),
    field('Status', phaseText(object, nowUnix)),
    field('Volume', volume),
    labelLines('Labels', treeAt(object, 'metadata', 'labels')),
    annotationsText('Annotations', treeAt(object, 'metadata', 'annotations')),
    finalizersText(object),
    field('Capacity', volume && textAt(object, 'status', 'capacity', 'storage')),
    field('Access Modes', volume && accessModesText(listAt(object, 'status', 'accessModes').map(String))),
    field('VolumeMode', textAt(object, 'spec', 'volumeMode')),
    dataSourceText(mapAt(object, 'spec', 'dataSource')),
    `Used By:${(users.length ? users : ['<none>']).map((name) => `\t${name}\n`).join('')}`,
    conditionsText(listAt(object, 'status', 'conditions')),
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}
