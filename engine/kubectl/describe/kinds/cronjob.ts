/**
 * The CronJob describer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import { type TreeMap, treeAt } from '../../../std/tree.ts'
import { type Describe, eventsAbout } from '../describer.ts'
import { podTemplateText } from '../pod-template.ts'
import {
  eventLines,
  field,
  headText,
  labelSelectorText,
  listAt,
  longTime,
  mapAt,
  orNone,
  orUnset,
  printBool,
  textAt,
} from '../text.ts'

const seconds = (text: string): string => (text ? `${text}s` : '<unset>')

function jobText(job: TreeMap): string {
  const deadline = textAt(job, 'activeDeadlineSeconds')
  return [
    field('Selector', job.selector === undefined ? '<unset>' : labelSelectorText(job.selector)),
    field('Parallelism', orUnset(textAt(job, 'parallelism'))),
    field('Completions', orUnset(textAt(job, 'completions'))),
    deadline ? field('Active Deadline Seconds', seconds(deadline)) : '',
    podTemplateText(mapAt(job, 'template')),
  ].join('')
}

export const describeCronJob: Describe = (request) => {
  const { object, nowUnix } = request
  const said = (name: string): string => textAt(object, 'spec', name)
  const suspend = treeAt(object, 'spec', 'suspend')
  const last = textAt(object, 'status', 'lastScheduleTime')
  const active = listAt(object, 'status', 'active').map((job) => textAt(job, 'name'))
  return [
    headText(object),
    field('Schedule', said('schedule')),
    field('Concurrency Policy', said('concurrencyPolicy')),
    field('Suspend', suspend === undefined ? '<unset>' : printBool(suspend)),
    field('Time Zone', orUnset(said('timeZone'))),
    field('Successful Job History Limit', orUnset(said('successfulJobsHistoryLimit'))),
    field('Failed Job History Limit', orUnset(said('failedJobsHistoryLimit'))),
    field('Starting Deadline Seconds', seconds(said('startingDeadlineSeconds'))),
    jobText(mapAt(object, 'spec', 'jobTemplate', 'spec')),
    field('Last Schedule Time', last ? longTime(last) : '<unset>'),
    field('Active Jobs', orNone(active.join(', '))),
    eventLines(eventsAbout(request), nowUnix),
  ].join('')
}
