/** How pictures read the values of their options, and which values they accept. */
import { unique } from '#engine/std/lists.ts'
import type { FigurePictureName, PictureOptionName } from './names.ts'
import { FOCUSES as PACKET_FOCUSES } from './packet-path/journey.ts'
import type { PictureOptions } from './picture.ts'

/** The distinct items of an option that is a list, such as `jane, sam`. */
export const itemsOf = (list = ''): readonly string[] => unique(list.split(',').flatMap((item) => item.trim() || []))

/** The IP and ICMP headers of a ping. */
export const PING_HEADERS = 28

const MAX_PACKET_BYTES = 65_535
const MAX_LENGTH = 2000
const MAX_ITEMS = 12

/** A picture draws a row, a lane or a card for each of their items. */
const LISTS: readonly PictureOptionName[] = ['fields', 'gates', 'lanes', 'namespace', 'subject']

const FOCUSES: Partial<Record<FigurePictureName, readonly string[]>> = {
  'packet-path': PACKET_FOCUSES,
  'dns-lookup': ['search', 'ndots', 'pods', 'server'],
  'http-route': ['wiring'],
  'applied-fields': ['drift', 'predict'],
  owners: ['collector', 'policies'],
  volumes: ['binding', 'reclaim'],
  watch: ['values'],
}

function focusProblem(picture: FigurePictureName, focus: string): string | undefined {
  const known = FOCUSES[picture]
  if (!known) return `does not apply to the picture ${picture}. Remove it.`
  return known.includes(focus) ? undefined : `cannot be "${focus}". Use one of: ${known.join(', ')}.`
}

const isPacketSize = (bytes: number): boolean =>
  Number.isInteger(bytes) && bytes >= PING_HEADERS && bytes <= MAX_PACKET_BYTES

function problemOf(picture: FigurePictureName, name: string, value: string): string | undefined {
  if (value.length > MAX_LENGTH) return `has ${value.length} characters. Use at most ${MAX_LENGTH}.`
  if (LISTS.some((list) => list === name) && itemsOf(value).length > MAX_ITEMS)
    return `lists ${itemsOf(value).length} items. List at most ${MAX_ITEMS}.`
  if (name === 'bytes' && !isPacketSize(Number(value)))
    return `cannot be "${value}". Use a whole number from ${PING_HEADERS} to ${MAX_PACKET_BYTES}.`
  return name === 'focus' ? focusProblem(picture, value) : undefined
}

export const optionProblems = (picture: FigurePictureName, options: PictureOptions = {}): readonly string[] =>
  Object.entries(options).flatMap(([name, value]) => {
    const problem = problemOf(picture, name, String(value))
    return problem === undefined ? [] : `the option "${name}" ${problem}`
  })
