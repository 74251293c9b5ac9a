/**
 * Background activity during an exercise: client traffic and injected faults. Request results are recorded, so that a
 * check can grade availability.
 */
import { act } from '../../cluster/run.ts'
import { HOME, newTerminal } from '../../cluster/terminal/terminal.ts'
import { atOf, terminalOf, type World, withTerminal } from '../../cluster/world.ts'
import { isIdle } from '../../shell/state.ts'
import { schedule } from '../../std/agenda.ts'
import { getSorted } from '../../std/sorted.ts'
import { minutes, seconds } from '../../std/time.ts'
import { injectionFacts, recoveryFacts } from '../spec/faults.ts'
import type { Check, Trouble, Visitors } from './exercise.ts'
import type { Unmet } from './grade.ts'

const VISITORS = 'visitors'

/** The traffic generator. Each request times out after one second. */
function coming({ page, minutes, everySeconds }: Visitors): string {
  const count = Math.floor((minutes * 60) / everySeconds)
  return `for i in $(seq ${count}); do curl -fsm 1 ${page} > /dev/null && printf + || printf -; sleep ${everySeconds}; done > visits`
}

const withPerson = (world: World, name: string): World => withTerminal(world, name, newTerminal())

export const letVisitorsCome = (world: World, visitors: Visitors): World =>
  act(withPerson(world, VISITORS), { type: 'line/entered', terminal: VISITORS, line: coming(visitors) })

/** Random jitter makes the time of a fault unpredictable. */
const LATER = minutes(1)

function letHappen(world: World, trouble: Trouble, index: number): World {
  const at = world.now + seconds(trouble.at) + Math.round(LATER * atOf(world).draw('trouble', index))
  if ('typed' in trouble) {
    const terminal = `somebody-${index}`
    const line = { type: 'line/entered', terminal, line: trouble.typed } as const
    return { ...withPerson(world, terminal), agenda: schedule(world.agenda, at, line) }
  }
  const fault = { fault: trouble.fault, target: trouble.hits, duration: seconds(trouble.lasts) }
  const begun = injectionFacts(world, fault).reduce((agenda, fact) => schedule(agenda, at, fact), world.agenda)
  return {
    ...world,
    agenda: recoveryFacts(fault).reduce((agenda, fact) => schedule(agenda, at + fault.duration, fact), begun),
  }
}

export const letAllHappen = (world: World, troubles: readonly Trouble[]): World => troubles.reduce(letHappen, world)

/** Checks the percentage of successful requests, which is final only when the traffic has ended. */
export function unmetService(world: World, { served }: Extract<Check, { served: unknown }>): Unmet | undefined {
  const { shell, files } = terminalOf(world, VISITORS)
  const visits = getSorted(files, `${HOME}/visits`)?.text ?? ''
  const answered = visits.replaceAll('-', '').length
  const share = visits === '' ? 100 : (100 * answered) / visits.length
  const isOver = isIdle(shell)
  if (isOver && share >= served) return undefined
  return {
    says: isOver ? 'too-few-served' : 'still-open',
    facts: {
      answered: String(answered),
      asked: String(visits.length),
      share: (Math.floor(share * 10) / 10).toFixed(1),
    },
  }
}
