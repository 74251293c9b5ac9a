/** Lints about quantities and schedules that are valid, but are off by orders of magnitude from what can be meant. */

import { amountOf } from '../../../api/quantity-units.ts'
import type { Container, CronJob } from '../../../api/types.generated.ts'
import { MEBIBYTE } from '../../../node/kubelet/eviction/state.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'

/** Few nodes have as many CPUs, and it is a usual number of millicores. */
const IMPLAUSIBLE_CPUS = 200

/** The same holds for gibibytes and mebibytes. */
const IMPLAUSIBLE_MEMORY = 250 * 1024 * MEBIBYTE

const IMPLAUSIBLE_MEMORY_WITH_DEVICES = 16 * IMPLAUSIBLE_MEMORY

const isTooLarge = (resource: string, quantity: string): boolean =>
  resource === 'cpu'
    ? amountOf(quantity) >= IMPLAUSIBLE_CPUS
    : resource === 'memory' && amountOf(quantity) >= IMPLAUSIBLE_MEMORY

function wrongUnit(
  resource: string,
  quantity: string,
  field: string,
): Pick<LintProblem, 'message' | 'fix'> | undefined {
  const amount = amountOf(quantity)
  if (resource === 'cpu' && isTooLarge(resource, quantity))
    return { message: `is ${amount} whole CPUs`, fix: 'Write millicores with the suffix m, as in 500m.' }
  if (isTooLarge(resource, quantity))
    return { message: `is ${quantity}, more than most nodes have`, fix: 'If you mean mebibytes, write the suffix Mi.' }
  // `memory-limit-too-low` reports such a limit.
  const isBytes = resource === 'ephemeral-storage' || (resource === 'memory' && field === 'requests')
  // A request of 1 byte or 1Ki is the usual way to ask for nothing.
  if (!isBytes || !/^\d{2,4}m?$/.test(quantity) || amount >= MEBIBYTE) return undefined
  return { message: `is ${amount} bytes`, fix: 'Write mebibytes with the suffix Mi, as in 512Mi.' }
}

const wrongUnits = ({ name, resources }: Container, { lintInput }: LintContext): LintResult =>
  (['requests', 'limits'] as const).flatMap((field) =>
    Object.entries(resources?.[field] ?? {}).flatMap(([resource, quantity]) => {
      // A request defaults to its limit.
      const isDefault = field === 'requests' && resources?.limits?.[resource] === quantity
      // A node with accelerators may well be that large.
      const hasDevices = Object.keys(resources?.limits ?? {}).some((one) => one.includes('/'))
      const isPlausible =
        hasDevices &&
        resource === 'memory' &&
        isTooLarge(resource, String(quantity)) &&
        amountOf(quantity) < IMPLAUSIBLE_MEMORY_WITH_DEVICES
      const problem = isDefault || isPlausible ? undefined : wrongUnit(resource, String(quantity), field)
      if (!problem) return []
      const message = `resources.${field}.${resource} of container "${name}" ${problem.message}`
      // An ordinary cluster has no such node.
      const fitsNowhere =
        lintInput.isSelfContained &&
        isTooLarge(resource, String(quantity)) &&
        resources?.requests?.[resource] === quantity
      return { ...problem, message, impact: fitsNowhere ? 'error' : 'warning', path: ['resources', field, resource] }
    }),
  )

const hasConsecutiveHours = (list: string): boolean =>
  list
    .split(',')
    .map(Number)
    .some((hour, index, hours) => hour + 1 === hours[index + 1])

/** In a period such as 9-17 or 9,10,11, a Job may well run every minute. A step of 1 in the first field asks for that. */
function everyMinuteOfOneHour({ spec: { schedule, suspend } }: CronJob): LintResult {
  const [minute, hour = '', ...rest] = schedule.trim().split(/\s+/)
  const namesSingleHours = /^(?:\d+(?:,\d+)*|\*\/(?!1$)\d+)$/.test(hour) && !hasConsecutiveHours(hour)
  if (minute !== '*' || !namesSingleHours || suspend) return undefined
  return {
    message: `the schedule "${schedule}" starts a Job every minute during the hours that it names`,
    fix: `To start one Job in each of those hours, use "${['0', hour, ...rest].join(' ')}".`,
  }
}

export const RESOURCE_UNITS: Lints = {
  'wrong-resource-unit': {
    subject: 'Container',
    description:
      'A request or a limit lacks its unit or has the wrong unit. For example, `cpu: 500` means 500 cores, and `memory: 512m` means about half a byte.',
    why: 'The API server takes the quantity literally, so the Pod fits on no node, or the setting reserves or limits nothing useful.',
    fix: "In the container's requests and limits, use m for millicores, and Mi or Gi for memory and storage.",
    field: 'resources',
    check: wrongUnits,
  },
}

export const SCHEDULES: Lints = {
  'schedule-every-minute': {
    subject: 'CronJob',
    description:
      'The schedule of a CronJob is limited to certain hours, but its minute field is "*", which means every minute of those hours.',
    why: 'It starts 60 Jobs in each of those hours.',
    fix: 'Set the first field of the CronJob\'s schedule to one minute, as in "0 3 * * *" instead of "* 3 * * *".',
    field: 'spec.schedule',
    check: everyMinuteOfOneHour,
  },
}
