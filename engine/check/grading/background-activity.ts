/**
 * Background activity during an exercise: client traffic and injected faults. Request results are recorded, so that a
 * check can grade availability.
 */
import { act, runUntil } from '../../cluster/run.ts'
import { HOME, newTerminal } from '../../cluster/terminal/terminal.ts'
import { atOf, terminalOf, type World, withTerminal } from '../../cluster/world.ts'
import { injectionFacts, recoveryFacts } from '../../search/faults/catalogue.ts'
import { isIdle } from '../../shell/state.ts'
import { schedule } from '../../std/agenda.ts'
import { getSorted } from '../../std/sorted.ts'
import { minutes, seconds } from '../../std/time.ts'
import type { BackgroundTraffic, Check, Incident } from './exercise.ts'
import type { CheckFailure } from './grade.ts'

const TRAFFIC_TERMINAL = 'visitors'

/** Saved worlds and frozen scenes hold this name, so changing it needs a migration. */
const INCIDENT_TERMINAL_PREFIX = 'somebody-'

export const isBackgroundTerminal = (name: string): boolean =>
  name === TRAFFIC_TERMINAL || name.startsWith(INCIDENT_TERMINAL_PREFIX)

/** The traffic generator. Each request times out after one second. */
function trafficCommand({ url, minutes, everySeconds }: BackgroundTraffic): string {
  const count = Math.floor((minutes * 60) / everySeconds)
  return `for i in $(seq ${count}); do curl -fsm 1 ${url} > /dev/null && printf + || printf -; sleep ${everySeconds}; done > visits`
}

const withNewTerminal = (world: World, name: string): World => withTerminal(world, name, newTerminal())

export const startTraffic = (world: World, traffic: BackgroundTraffic): World =>
  act(withNewTerminal(world, TRAFFIC_TERMINAL), {
    type: 'line/entered',
    terminal: TRAFFIC_TERMINAL,
    line: trafficCommand(traffic),
  })

/** Runs until the last request has been sent. Each request may add its timeout to the interval. */
export function finishTraffic(world: World, traffic: BackgroundTraffic | undefined): World {
  if (!traffic) return world
  const longest = minutes(traffic.minutes) * (1 + 2 / traffic.everySeconds)
  return runUntil(world, (then) => isIdle(terminalOf(then, TRAFFIC_TERMINAL).shell), world.now + Math.ceil(longest))
}

/** Random jitter makes the time of a fault unpredictable. */
const MAX_JITTER = minutes(1)

function scheduleIncident(world: World, incident: Incident, index: number): World {
  const at = world.now + seconds(incident.at) + Math.round(MAX_JITTER * atOf(world).draw('trouble', index))
  if ('command' in incident) {
    const terminal = `${INCIDENT_TERMINAL_PREFIX}${index}`
    const line = { type: 'line/entered', terminal, line: incident.command } as const
    return { ...withNewTerminal(world, terminal), agenda: schedule(world.agenda, at, line) }
  }
  const fault = { fault: incident.fault, target: incident.target, duration: seconds(incident.duration) }
  const withInjection = injectionFacts(world, fault).reduce((agenda, fact) => schedule(agenda, at, fact), world.agenda)
  return {
    ...world,
    agenda: recoveryFacts(fault).reduce((agenda, fact) => schedule(agenda, at + fault.duration, fact), withInjection),
  }
}

export const scheduleIncidents = (world: World, incidents: readonly Incident[]): World =>
  incidents.reduce(scheduleIncident, world)

/** Checks the percentage of successful requests, which is final only when the traffic has ended. */
export function checkAvailability(
  world: World,
  { availability }: Extract<Check, { availability: unknown }>,
): CheckFailure | undefined {
  const { shell, files } = terminalOf(world, TRAFFIC_TERMINAL)
  const visits = getSorted(files, `${HOME}/visits`)?.text ?? ''
  const answered = visits.replaceAll('-', '').length
  const share = visits === '' ? 100 : (100 * answered) / visits.length
  const isOver = isIdle(shell)
  if (isOver && share >= availability) return undefined
  return {
    says: isOver ? 'too-few-served' : 'still-open',
    facts: {
      answered: String(answered),
      asked: String(visits.length),
      share: (Math.floor(share * 10) / 10).toFixed(1),
    },
  }
}
