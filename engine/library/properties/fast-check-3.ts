/** Lets the bundled fast-check 4 work together with a user's version 3. */
import fc, { type Arbitrary, type Random } from 'fast-check'

/** In version 3, `noShrink` and `noBias` are methods. This adds them to the arbitrary, and to all that are derived from it. */
export function withVersion3Methods<Value>(arbitrary: Arbitrary<Value>): Arbitrary<Value> {
  const { map, filter, chain } = fc.Arbitrary.prototype
  return Object.assign(arbitrary, {
    noShrink: () => withVersion3Methods(fc.noShrink(arbitrary)),
    noBias: () => withVersion3Methods(fc.noBias(arbitrary)),
    map: (...args: Parameters<typeof map>) => withVersion3Methods(map.apply(arbitrary, args)),
    filter: (...args: Parameters<typeof filter>) => withVersion3Methods(filter.apply(arbitrary, args)),
    chain: (...args: Parameters<typeof chain>) => withVersion3Methods(chain.apply(arbitrary, args)),
  })
}

/** How version 3 represents a 64-bit integer. */
interface ArrayInt {
  readonly sign: number
  readonly data: readonly [high: number, low: number]
}

const bigIntOf = ({ sign, data: [high, low] }: ArrayInt): bigint => BigInt(sign) * ((BigInt(high) << 32n) + BigInt(low))

function nextArrayInt(this: Random, min: ArrayInt, max: ArrayInt): ArrayInt {
  const value = this.nextBigInt(bigIntOf(min), bigIntOf(max))
  const size = value < 0n ? -value : value
  return { sign: value < 0n ? -1 : 1, data: [Number(size >> 32n), Number(BigInt.asUintN(32, size))] }
}

/** Lets version 4 sample a user's arbitrary. The `double` of version 3 needs a method that the random source no longer has. */
export const withVersion3Random = <Value>(arbitrary: Arbitrary<Value>): Arbitrary<Value> =>
  Object.assign(Object.create(arbitrary), {
    generate: (random: Random, bias?: number) => arbitrary.generate(Object.assign(random, { nextArrayInt }), bias),
  })
