/** Compares one real run with one simulated run. scripts/differential/README.md gives the reason for each tolerance. */
import { type Millis, seconds } from '../../../../engine/std/time.ts'
import { SLACK } from '../../../../tests/replay/node/compare.ts'
import type { Difference } from '../../suite.ts'
import type { Timed } from '../lifecycle.ts'
import { type Fields, type Track, textOf } from './tracks.ts'

export interface TimedDifference extends Difference {
  readonly at: Millis
}

type Entry = Timed<Fields>

type Pair = readonly [real: Entry, simulated: Entry]

/** The kubelet looks at its containers once a second, so a status that lasts no longer than this may never be written. */
const BRIEF: Millis = 1300

const isBrief = (track: Track, index: number): boolean =>
  index + 1 < track.length && track[index + 1]!.at - track[index]!.at <= BRIEF

interface Alignment {
  readonly pairs: readonly Pair[]
  /** The first entries that cannot be paired. */
  readonly rest?: readonly [real: Entry | undefined, simulated: Entry | undefined]
}

/** Pairs equal entries in their order. If `maySkip`, brief entries need no partner. */
function align(real: Track, simulated: Track, maySkip: boolean): Alignment {
  const known = new Map<string, Alignment>()
  const alignFrom = (i: number, j: number): Alignment => {
    const one = real[i]
    const other = simulated[j]
    if (!one && !other) return { pairs: [] }
    const options: Alignment[] = []
    if (one && other && textOf(one.value) === textOf(other.value)) {
      const next = from(i + 1, j + 1)
      options.push({ ...next, pairs: [[one, other], ...next.pairs] })
    }
    // After a skipped entry, the track may return to the value that it had before.
    const repeats = (track: Track, index: number): boolean =>
      index + 1 < track.length && index > 0 && textOf(track[index + 1]!.value) === textOf(track[index - 1]!.value)
    if (maySkip && isBrief(real, i)) options.push(from(i + 1, j), ...(repeats(real, i) ? [from(i + 2, j)] : []))
    if (maySkip && isBrief(simulated, j))
      options.push(from(i, j + 1), ...(repeats(simulated, j) ? [from(i, j + 2)] : []))
    options.push({ pairs: [], rest: [one, other] })
    return options.find(({ rest }) => !rest) ?? options.sort((a, b) => b.pairs.length - a.pairs.length)[0]!
  }
  const from = (i: number, j: number): Alignment => {
    if (!known.has(`${i} ${j}`)) known.set(`${i} ${j}`, alignFrom(i, j))
    return known.get(`${i} ${j}`)!
  }
  return from(0, 0)
}

const timeOf = ({ at }: Entry): string => `at ${(at / 1000).toFixed(1)} s`

function describeEntry(entry: Entry | undefined, other?: Entry): string | undefined {
  if (!entry) return undefined
  const fields = Object.keys({ ...entry.value, ...other?.value })
    .filter((key) => JSON.stringify(entry.value[key]) !== JSON.stringify(other?.value[key]))
    .map((key) => [key.replace(/^status\./, ''), key in entry.value ? entry.value[key] : '(none)'])
    .sort(([, one], [, other]) => Number(one === '(none)') - Number(other === '(none)'))
  return `${timeOf(entry)}: ${JSON.stringify(Object.fromEntries(fields))}`
}

const tolerance = (interval: Millis): Millis => seconds(SLACK) + 0.05 * interval

/** An entry may be timed from the creation, from an action that was moved by `shift`, or from the entry before it. */
function firstMistimed(pairs: readonly Pair[], shift: Millis): number {
  return pairs.findIndex(([real, simulated], index) => {
    const lag = simulated.at - real.at
    const [realBefore, simulatedBefore] = pairs[index - 1] ?? [{ at: 0 }, { at: 0 }]
    const lagBefore = simulatedBefore.at - realBefore.at
    return (
      Math.min(Math.abs(lag), Math.abs(lag - shift)) > tolerance(real.at) &&
      Math.abs(lag - lagBefore) > tolerance(real.at - realBefore.at)
    )
  })
}

function compareSequences(subject: string, real: Track, simulated: Track, shift: Millis): TimedDifference | undefined {
  const { pairs, rest } = align(real, simulated, !subject.startsWith('log'))
  const late = firstMistimed(pairs, shift)
  if (late >= 0) {
    const [one, other] = pairs[late]!
    const at = Math.min(one.at, other.at)
    return { field: `${subject}: time`, real: describeEntry(one, pairs[late - 1]?.[0]), simulated: timeOf(other), at }
  }
  if (!rest) return undefined
  const [one, other] = rest
  const before = pairs.at(-1)?.[0]
  return {
    field: subject,
    real: describeEntry(one, other ?? before),
    simulated: describeEntry(other, one ?? before),
    at: Math.min(one?.at ?? Infinity, other?.at ?? Infinity),
  }
}

const countOf = (track: Track): number => Math.max(0, ...track.map(({ value }) => Number(value.count)))

function compareEvents(subject: string, real: Track, simulated: Track, shift: Millis): TimedDifference | undefined {
  const describe = (track: Track): string | undefined =>
    track[0] && `${countOf(track)} times, first ${timeOf(track[0])}, last ${timeOf(track.at(-1)!)}`
  const texts = { real: describe(real), simulated: describe(simulated) }
  const at = Math.min(real[0]?.at ?? Infinity, simulated[0]?.at ?? Infinity)
  if (!real[0] || !simulated[0]) return { field: subject, ...texts, at }
  if (firstMistimed([[real[0], simulated[0]]], shift) >= 0) return { field: `${subject}: time`, ...texts, at }
  if (Math.abs(countOf(real) - countOf(simulated)) <= 1 + 0.1 * countOf(real)) return undefined
  return { field: `${subject}: count`, ...texts, at: Math.max(real.at(-1)!.at, simulated.at(-1)!.at) }
}

/** The first difference of each track that has one. */
export function trackDifferences(
  real: ReadonlyMap<string, Track>,
  simulated: ReadonlyMap<string, Track>,
  shift: Millis,
): ReadonlyMap<string, TimedDifference> {
  const differences = new Map<string, TimedDifference>()
  for (const subject of new Set([...real.keys(), ...simulated.keys()])) {
    const compare = subject.startsWith('Event') ? compareEvents : compareSequences
    const difference = compare(subject, real.get(subject) ?? [], simulated.get(subject) ?? [], shift)
    if (difference) differences.set(subject, difference)
  }
  return differences
}
