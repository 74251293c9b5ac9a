/**
 * The Endpoints describer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import type { TreeMap } from '../../../std/tree.ts'
import { type Describe, eventsAbout } from '../describer.ts'
import { eventLines, headText, line, listAt, orNone, orUnset, textAt } from '../text.ts'

const addressesText = (subset: TreeMap, name: string): string =>
  orNone(
    listAt(subset, name)
      .map((address) => textAt(address, 'ip'))
      .join(','),
  )

function portsText(ports: readonly TreeMap[]): string {
  if (ports.length === 0) return ''
  const rows = ports.map((port) =>
    line(2, [orUnset(textAt(port, 'name')), textAt(port, 'port'), textAt(port, 'protocol')].join('\t')),
  )
  return `  Ports:\n    Name\tPort\tProtocol\n    ----\t----\t--------\n${rows.join('')}`
}

const subsetText = (subset: TreeMap): string =>
  [
    line(1, `Addresses:\t${addressesText(subset, 'addresses')}`),
    line(1, `NotReadyAddresses:\t${addressesText(subset, 'notReadyAddresses')}`),
    portsText(listAt(subset, 'ports')),
    '\n',
  ].join('')

export const describeEndpoints: Describe = (request) => {
  const { object, nowUnix } = request
  const subsets = listAt(object, 'subsets').map(subsetText)
  return [headText(object), 'Subsets:\n', ...subsets, eventLines(eventsAbout(request), nowUnix)].join('')
}
