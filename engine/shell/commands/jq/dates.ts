/** jq's date builtins. */
import { spend } from '../../../std/budget.ts'
import { type BrokenDownTime, breakDown, unixSecondsOf } from './calendar.ts'
import { isList, type Json, jqError, notModelled, plain } from './json.ts'
import type { NativeFunction, NativeFunctions } from './native.ts'
import { strftime } from './strftime.ts'
import { strptime } from './strptime.ts'

/** The fixed cost of a conversion, in steps. */
const CONVERSION_COST = 20

/** Beyond this, the year does not fit C's `int`. */
const MAX_SECONDS = 6.7e16

function gmtime(name: string, input: Json): BrokenDownTime {
  const seconds = plain(input)
  if (typeof seconds !== 'number') throw jqError(`${name}() requires numeric inputs`)
  if (!(Math.abs(seconds) < MAX_SECONDS)) throw jqError('error converting number of seconds since epoch to datetime')
  const [year, month, day, hour, minute, second, weekday, yearDay] = breakDown(Math.trunc(seconds))
  return [year, month, day, hour, minute, second + (seconds - Math.floor(seconds)), weekday, yearDay]
}

function timeOf(name: string, input: Json): BrokenDownTime {
  const fields = isList(input) ? input.slice(0, 8).map(plain) : []
  if (fields.length < 8 || fields.some((field) => typeof field !== 'number'))
    throw jqError(`${name} requires parsed datetime inputs`)
  return fields.map((field) => (field as number) | 0) as unknown as BrokenDownTime
}

const format =
  (name: string): NativeFunction =>
  (input, [pattern], { budget }) => {
    const time = timeOf(name, typeof plain(input) === 'number' ? gmtime(name, input) : input)
    if (typeof pattern !== 'string') throw jqError(`${name} requires a string format`)
    spend(budget, CONVERSION_COST + pattern.length * 4)
    return strftime(time, pattern)
  }

const parse: NativeFunction = (input, [pattern], { budget }) => {
  if (typeof input !== 'string' || typeof pattern !== 'string')
    throw jqError('strptime/1 requires string inputs and arguments')
  spend(budget, CONVERSION_COST + pattern.length * 4 + input.length)
  const parsed = strptime(input, pattern)
  if (!parsed) throw jqError(`date "${input}" does not match format "${pattern}"`)
  return parsed.rest === '' ? parsed.time : [...parsed.time, parsed.rest]
}

/** The local time zone of every simulated machine is UTC. */
const local =
  (run: NativeFunction): NativeFunction =>
  (input, args, runtime) => {
    const zone = String(runtime.environment.get('TZ') ?? '')
    if (!/^(?:(?:Etc\/)?UTC0?)?$/.test(zone)) throw notModelled(`local time with TZ=${zone}`)
    return run(input, args, runtime)
  }

export const DATE_FUNCTIONS: NativeFunctions = {
  'now/0': (_input, _args, { unixSeconds }) => unixSeconds(),
  'gmtime/0': (input) => gmtime('gmtime', input),
  'localtime/0': local((input) => gmtime('localtime', input)),
  'mktime/0': (input) => {
    if (!isList(input)) throw jqError('mktime requires array inputs')
    return unixSecondsOf(timeOf('mktime', input))
  },
  'strftime/1': format('strftime/1'),
  'strflocaltime/1': local(format('strflocaltime/1')),
  'strptime/1': parse,
}
