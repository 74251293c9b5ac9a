/**
 * The IPAddress and ServiceCIDR describers.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */
import { type Describe, eventsAbout } from '../describer.ts'
import { clusterHeadText, datedConditions, eventLines, field, line, listAt, textAt } from '../text.ts'

export const describeIPAddress: Describe = (request) => {
  const { object, nowUnix } = request
  const parent = (title: string, name: string) => line(1, `${title}:\t${textAt(object, 'spec', 'parentRef', name)}`)
  return [
    clusterHeadText(object),
    'Parent Reference:\n',
    parent('Group', 'group'),
    parent('Resource', 'resource'),
    parent('Namespace', 'namespace'),
    parent('Name', 'name'),
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}

export const describeServiceRange: Describe = (request) => {
  const { object, nowUnix } = request
  const conditions = datedConditions(object)
  return [
    clusterHeadText(object),
    field('CIDRs', listAt(object, 'spec', 'cidrs').join(', ')),
    conditions && `Status:\n${conditions}`,
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}
