/**
 * The CSINode and VolumeAttributesClass describers.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import { type TreeMap, treeAt } from '../../../std/tree.ts'
import { type Describe, eventsAbout } from '../describer.ts'
import { clusterHeadText, eventLines, field, labelText, line, listAt, longTime, textAt } from '../text.ts'

function driverText(driver: TreeMap): string {
  const count = textAt(driver, 'allocatable', 'count')
  const keys = listAt(driver, 'topologyKeys')
  return [
    line(2, `${textAt(driver, 'name')}:`),
    line(3, `Node ID:\t${textAt(driver, 'nodeID')}`),
    count && `${line(3, 'Allocatables:')}${line(4, `Count:\t${count}`)}`,
    keys.length > 0 ? line(3, `Topology Keys:\t[${keys.join(' ')}]`) : '',
  ].join('')
}

export const describeNodeDrivers: Describe = (request) => {
  const { object, nowUnix } = request
  const drivers = listAt(object, 'spec', 'drivers')
  return [
    clusterHeadText(object),
    field('CreationTimestamp', longTime(textAt(object, 'metadata', 'creationTimestamp'))),
    'Spec:\n',
    drivers.length > 0 ? `${line(1, 'Drivers:')}${drivers.map(driverText).join('')}` : '',
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}

export const describeAttributesClass: Describe = (request) => {
  const { object, nowUnix } = request
  return [
    field('Name', textAt(object, 'metadata', 'name')),
    field('Annotations', labelText(treeAt(object, 'metadata', 'annotations'))),
    field('DriverName', textAt(object, 'driverName')),
    field('Parameters', labelText(object.parameters)),
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}
