/**
 * What a call of a CEL function costs at run time, and how many steps it takes. Both are known before the call, so a
 * result that would be too large is never built.
 *
 * Upstream: github.com/google/cel-go/{interpreter/runtimecost,ext/lists,ext/sets}.go,
 * staging/src/k8s.io/apiserver/pkg/cel/library/cost.go
 * Left out: the exact cost of containsIP, containsCIDR, validate and the authorizer's selectors, which is small.
 */
import { weightOf } from './meter.ts'
import { codePointCount, isKeyedList, isList, isMap, isOptional, isTaggedValue, kindOf, type Value } from './values.ts'

type Measure = (args: readonly Value[]) => number

function sizeOf(value: Value | undefined): number {
  if (typeof value === 'string') return codePointCount(value)
  if (typeof value !== 'object') return 1
  if (isList(value)) return value.length
  if (isMap(value)) return value.size
  return isTaggedValue(value) && (value.type === 'bytes' || isOptional(value)) ? sizeOf(value.value as Value) : 1
}

const isText = (value: Value | undefined): boolean => typeof value === 'string' || kindOf(value ?? null) === 'bytes'

const tenth = (size: number): number => Math.ceil(size * 0.1)

function traversalCost(value: Value): number {
  if (isText(value)) return Math.floor(sizeOf(value) * 0.1)
  const children = isMap(value) ? [...value.keys(), ...value.values()] : isList(value) ? value : undefined
  return children?.reduce<number>((sum, child) => sum + traversalCost(child), 0) ?? 1
}

const NEW_LIST = 11

const scan: Measure = ([text]) => tenth(sizeOf(text))
const scanTwice: Measure = ([text]) => tenth(sizeOf(text) * 2)
const shorter: Measure = ([one, other]) => tenth(Math.min(sizeOf(one), sizeOf(other)))
const ordering: Measure = (args) => (isText(args[0]) ? shorter(args) : 1)
const search: Measure = ([text, pattern]) => tenth(1 + sizeOf(text)) * Math.ceil(sizeOf(pattern) * 0.25)
const allPairs: Measure = ([one, other]) => sizeOf(one) * sizeOf(other)
const amountOf = (value: Value | undefined): number => (typeof value === 'bigint' ? Math.max(Number(value), 0) : 0)

const sortCost: Measure = ([list = null]) =>
  Math.floor(sizeOf(list) ** 2 * (isList(list) && isText(list[0]) ? 2.1 : 2)) + NEW_LIST

const joinedSize: Measure = ([list = null, separator = '']) =>
  isList(list)
    ? list.reduce<number>((sum, item) => sum + sizeOf(item), sizeOf(separator) * Math.max(list.length - 1, 0))
    : 0

const each = (names: string, measure: Measure): readonly (readonly [string, Measure])[] =>
  names.split(' ').map((name) => [name, measure])

const COSTS: ReadonlyMap<string, Measure> = new Map([
  ...each('_==_ _!=_', shorter),
  ...each('_<_ _<=_ _>_ _>=_', ordering),
  ...each('_+_', ([one, other]) => (isText(one) ? tenth(sizeOf(one) + sizeOf(other)) : 1)),
  ...each('@in', ([, range]) => (isList(range) ? range.length : 1)),
  ...each('startsWith endsWith strings.quote format url lowerAscii upperAscii substring trim', scan),
  ...each('jsonpatch.escapeKey cidr isIP isCIDR ip quantity isQuantity semver isSemver', scan),
  ...each('replace split ip.isCanonical', scanTwice),
  ...each('bytes', (args) => (typeof args[0] === 'string' ? scan(args) : 1)),
  ...each('string', (args) => (kindOf(args[0]!) === 'bytes' ? scan(args) : 1)),
  ...each('contains', ([text, part]) => tenth(sizeOf(text)) * tenth(sizeOf(part))),
  ...each('matches find findAll', search),
  ...each('isSorted sum min max indexOf lastIndexOf', ([value]) => traversalCost(value!)),
  ...each('join', (args) => tenth(joinedSize(args) * 2)),
  ...each('sets.contains sets.intersects', (args) => 1 + allPairs(args)),
  ...each('sets.equivalent', (args) => 1 + 2 * allPairs(args)),
  ...each('sort distinct', sortCost),
  ...each('reverse', ([list]) => sizeOf(list) + NEW_LIST),
  ...each('slice', ([list, from, to]) => Math.max(Math.min(amountOf(to), sizeOf(list)) - amountOf(from), 0) + NEW_LIST),
  ...each('flatten', ([list, depth = 1n]) => sizeOf(list) * amountOf(depth) + NEW_LIST),
  ...each('lists.range', ([count]) => amountOf(count) + NEW_LIST),
  ...each('or orValue', () => 0),
  ...each('check', () => 350_000),
])

/** Upstream finds these costs by overload, so a call whose overload is chosen at run time costs one unit. */
const BY_OVERLOAD: ReadonlySet<string> = new Set('_<_ _<=_ _>_ _>=_ _+_ @in bytes string sort'.split(' '))

export const callCost = (name: string, args: readonly Value[], isResolved: boolean): number =>
  !isResolved && BY_OVERLOAD.has(name) ? 1 : (COSTS.get(name)?.(args) ?? 1)

const visitAll: Measure = (args) => args.reduce<number>((sum, value) => sum + weightOf(value), 0)

const textWeight = (value: Value | undefined): number => (typeof value === 'string' ? weightOf(value) : 0)

/** Finding the identity of an item turns it into text. */
const keyedListSteps: Measure = (args) => 4 * visitAll(args)

/** Comparing stops at the end of the smaller value. */
const compareSteps = (one: Value, other: Value): number =>
  isKeyedList(one) && sizeOf(one) === sizeOf(other)
    ? keyedListSteps([one, other])
    : Math.min(weightOf(one), weightOf(other))

function additionSteps([one, other]: readonly Value[]): number {
  if (isKeyedList(one)) return keyedListSteps([one, other!])
  return isList(one) || isText(one) ? sizeOf(one) + sizeOf(other) : 0
}

const containsSteps: Measure = ([value, list]) =>
  isList(list) ? Math.min(list.length * weightOf(value!), weightOf(list)) : textWeight(value)

function replacedSize([text, old, replacement]: readonly Value[]): number {
  if (typeof text !== 'string' || typeof old !== 'string') return 0
  const count = old === '' ? text.length + 1 : text.split(old).length - 1
  return text.length + count * sizeOf(replacement)
}

export const sortSteps: Measure = ([list]) => weightOf(list!) * Math.ceil(Math.log2(sizeOf(list) + 1))

const MAX_REPEAT = 1000

/** An estimate for compiling a regular expression, in which `x{n}` becomes n copies of `x`. */
export function compileSteps(pattern: string): number {
  const counts = pattern.match(/\d{1,4}(?=,?\})/g) ?? []
  const copies = counts.reduce((product, count) => Math.min(product * Math.max(Number(count), 1), MAX_REPEAT), 1)
  return 2000 + pattern.length * (100 + 10 * copies)
}

/** Looking up a time zone is slow. */
const zoneSteps: Measure = ([, zone]) => (zone === undefined ? 0 : 200 + weightOf(zone))

/** Functions that are not listed visit their arguments once. */
const STEPS: ReadonlyMap<string, Measure> = new Map([
  ...each('_[_] _[?_] !_ -_ _-_ _*_ _/_ _%_ dyn type first last hasValue value or orValue', () => 0),
  ...each('optional.of optional.ofNonZeroValue ready rolledOut', () => 0),
  ...each('size', ([value]) => textWeight(value)),
  ...each('_==_ _!=_', ([one, other]) => compareSteps(one!, other!) + textWeight(one) + textWeight(other)),
  ...each('_+_', additionSteps),
  ...each('@in', containsSteps),
  ...each('reverse slice labelled', ([list]) => sizeOf(list)),
  ...each('distinct', ([list]) => sizeOf(list) * weightOf(list!)),
  ...each('sets.contains sets.intersects sets.equivalent', ([one, other]) => sizeOf(one) * weightOf(other!)),
  ...each('replace', replacedSize),
  ...each('bytes', ([text]) => 4 * sizeOf(text)),
  ...each('sort', sortSteps),
  ...each('getFullYear getMonth getDate getDayOfMonth getDayOfWeek getDayOfYear', zoneSteps),
  ...each('getHours getMinutes getSeconds getMilliseconds', zoneSteps),
  ...each('format', (args) => 64 * visitAll(args)),
  ...each('charAt substring indexOf lastIndexOf', (args) => (isText(args[0]) ? 4 : 1) * visitAll(args)),
])

export const callSteps = (name: string, args: readonly Value[]): number => (STEPS.get(name) ?? visitAll)(args)
