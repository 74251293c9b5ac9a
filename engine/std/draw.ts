/**
 * Keyed randomness: a draw is a pure function of the seed and a purpose. Adding a draw changes no other draw, which
 * keeps transcripts stable. The same purpose gives the same value, so include everything that distinguishes it.
 */
import { cacheSlot } from './cache.ts'

export type Purpose = string | number

/** A draw with the seed already bound. 0 <= result < 1. */
export type Draw = (...purpose: readonly Purpose[]) => number

const OFFSET = 0x811c9dc5
const PRIME = 0x01000193

function mixText(hash: number, text: string): number {
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), PRIME)
  return Math.imul(hash ^ 0xff, PRIME)
}

const mixNumber = (hash: number, value: number): number =>
  Math.imul(Math.imul(Math.imul(hash ^ (value | 0), PRIME) ^ Math.floor(value / 0x100000000), PRIME) ^ 0xfe, PRIME)

/** murmur3's finalizer, which decorrelates similar purposes. */
function avalanche(hash: number): number {
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) >>> 0
}

/** Uses an indexed loop, because this is a hot path and an iterator is costly to compile. */
function hashPurpose(seed: number, purpose: readonly Purpose[]): number {
  let hash = mixNumber(OFFSET, seed)
  for (let i = 0; i < purpose.length; i++) {
    const part = purpose[i]!
    hash = typeof part === 'number' ? mixNumber(hash, part) : mixText(hash, part)
  }
  return avalanche(hash)
}

export const draw = (seed: number, ...purpose: readonly Purpose[]): number => hashPurpose(seed, purpose) / 0x100000000

const bindSeed =
  (seed: number): Draw =>
  (...purpose) =>
    hashPurpose(seed, purpose) / 0x100000000

const lastBound = cacheSlot<{ readonly seed: number; readonly draw: Draw }>()

/** Binds a seed. The result is cached, because every fact needs it. */
export function drawForSeed(seed: number): Draw {
  const last = lastBound.get()
  return (last?.seed === seed ? last : lastBound.set({ seed, draw: bindSeed(seed) })).draw
}

export const pick = <T>(list: readonly T[], drawn: number): T => list[Math.floor(drawn * list.length)]!

/** Upstream's alphabet for generated names and template hashes. It has no vowels, so it cannot spell words. */
const SUFFIX_ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'

/** The five-character suffix for `generateName`. Upstream: apimachinery util/rand. */
export function randomSuffix(draw: Draw, ...purpose: readonly Purpose[]): string {
  let suffix = ''
  for (let i = 0; i < 5; i++)
    suffix += SUFFIX_ALPHABET.charAt(Math.floor(draw('suffix', i, ...purpose) * SUFFIX_ALPHABET.length))
  return suffix
}

const HEX_DIGITS = '0123456789abcdef'
const DASH = 45

function addHex(codes: number[], drawn: number, digits: number): void {
  const value = Math.floor(drawn * 16 ** digits)
  for (let shift = 4 * (digits - 1); shift >= 0; shift -= 4) codes.push(HEX_DIGITS.charCodeAt((value >>> shift) & 15))
}

/**
 * A version 4 UUID. It is built from character codes, because a concatenated string would retain its pieces in memory.
 */
export function randomUid(draw: Draw, ...purpose: readonly Purpose[]): string {
  const codes: number[] = []
  const add = (ordinal: number, digits: number) => addHex(codes, draw('uid', ordinal, ...purpose), digits)
  add(0, 8)
  codes.push(DASH)
  add(1, 4)
  codes.push(DASH, 52)
  add(2, 3)
  codes.push(DASH, HEX_DIGITS.charCodeAt(8 + Math.floor(draw('uid', 9, ...purpose) * 4)))
  add(3, 3)
  codes.push(DASH)
  add(4, 6)
  add(5, 6)
  return String.fromCharCode(...codes)
}
