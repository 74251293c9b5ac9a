/** An equality that never overlooks a difference: plain data, maps and bytes are compared by content, and everything else by identity. */

export const isPlainObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype

export function haveSameBytes(one: Uint8Array, other: Uint8Array): boolean {
  if (one === other) return true
  if (one.length !== other.length) return false
  for (let index = 0; index < one.length; index++) if (one[index] !== other[index]) return false
  return true
}

export function isSameData(one: unknown, other: unknown): boolean {
  if (one === other) return true
  if (one instanceof Uint8Array && other instanceof Uint8Array) return haveSameBytes(one, other)
  if (one instanceof Map && other instanceof Map) return isSameData([...one], [...other])
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, index) => isSameData(item, other[index]))
  if (!isPlainObject(one) || !isPlainObject(other)) return false
  // Manifests from different sources are told apart before their `place` is computed.
  if (one.placeOf !== other.placeOf) return false
  const keys = Object.keys(one)
  return isSameData(keys, Object.keys(other)) && keys.every((key) => isSameData(one[key], other[key]))
}
