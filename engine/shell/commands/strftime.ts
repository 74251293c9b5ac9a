/** Formats a time like `date +FORMAT`. */
import { MONTHS } from '../../std/months.ts'
import { EPOCH, type Millis, timestamp } from '../../std/time.ts'

const DAY: Millis = 86_400_000

const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday']

const MONTH_NAMES = 'January February March April May June July August September October November December'.split(' ')

const COMPOSITES = new Map(
  Object.entries({
    c: '%a %b %e %T %Y',
    D: '%m/%d/%y',
    F: '%Y-%m-%d',
    h: '%b',
    r: '%I:%M:%S %p',
    R: '%H:%M',
    T: '%H:%M:%S',
    x: '%D',
    X: '%T',
  }),
)

const calendarOf = (time: Millis): number[] => timestamp(time).split(/\D/, 6).map(Number)

function dayOfYear(time: Millis): number {
  const [year = 0, month = 0, day = 0] = calendarOf(time)
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  return [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30]
    .slice(0, month - 1)
    .reduce((sum, days) => sum + days, day)
}

/** A number with its width and padding, or a text. */
type Field = readonly [value: number, width: number, padding?: string] | string

function fieldsOf(time: Millis): Readonly<Record<string, Field>> {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = calendarOf(time)
  const unix = Math.floor((EPOCH + time) / 1000)
  const weekday = ((Math.floor(unix / 86_400) % 7) + 11) % 7
  const thursday = time + (4 - (weekday || 7)) * DAY
  const ordinal = dayOfYear(time)
  return {
    ...{ Y: [year, 4], y: [year % 100, 2], C: [Math.floor(year / 100), 2], q: [Math.ceil(month / 3), 1] },
    ...{ m: [month, 2], b: MONTHS[month - 1]!, B: MONTH_NAMES[month - 1]! },
    ...{ d: [day, 2], e: [day, 2, ' '], j: [ordinal, 3] },
    ...{ a: WEEKDAYS[weekday]!.slice(0, 3), A: WEEKDAYS[weekday]!, u: [weekday || 7, 1], w: [weekday, 1] },
    ...{ U: [Math.floor((ordinal + 6 - weekday) / 7), 2], W: [Math.floor((ordinal + 7 - (weekday || 7)) / 7), 2] },
    ...{ V: [Math.ceil(dayOfYear(thursday) / 7), 2], G: [calendarOf(thursday)[0]!, 4] },
    ...{ H: [hour, 2], k: [hour, 2, ' '], I: [hour % 12 || 12, 2], l: [hour % 12 || 12, 2, ' '] },
    ...{ p: hour < 12 ? 'AM' : 'PM', P: hour < 12 ? 'am' : 'pm', M: [minute, 2], S: [second, 2], s: [unix, 1] },
    ...{
      N: String(Math.floor(EPOCH + time - unix * 1000))
        .padStart(3, '0')
        .padEnd(9, '0'),
    },
    ...{ Z: 'UTC', z: '+0000', ':z': '+00:00', '%': '%', n: '\n', t: '\t' },
  }
}

function fill(fields: Readonly<Record<string, Field>>, format: string): string {
  return format.replace(/%([-_0^]?)(\d{0,2})(:z|.)/g, (whole, flag, width, name) => {
    const field = COMPOSITES.has(name) ? fill(fields, COMPOSITES.get(name)!) : (fields[name] ?? whole)
    if (typeof field !== 'string') {
      const padding = flag === '_' ? ' ' : flag === '0' ? '0' : (field[2] ?? '0')
      return String(field[0]).padStart(flag === '-' ? 0 : Number(width || field[1]), padding)
    }
    if (name === 'N') return field.slice(0, Number(width || 9))
    return (flag === '^' ? field.toUpperCase() : field).padStart(Number(width))
  })
}

export const strftime = (time: Millis, format: string): string => fill(fieldsOf(time), format)
