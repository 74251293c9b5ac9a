/** The colour of a workload follows from its name, so it is the same in every figure and on the map. */

/** The Tea Shop's workloads share their colours with no other, except for those that are named after one. The numbers are those of the classes `tone-N` in shapes.css. */
const RESERVED = new Map([
  ['web', 0],
  ['db', 3],
  ['blue', 0],
  ['green', 3],
  // Two Deployments that are named after versions look like the two versions of `web`.
  ['v1', 0],
  ['v2', 1],
])
const OTHERS = [1, 2, 4, 5]

function preferredTone(name: string): number {
  const stem = name.replace(/-\d+$/, '')
  const hash = [...stem].reduce((total, letter) => (total * 31 + letter.charCodeAt(0)) % 1009, 0)
  return RESERVED.get(stem) ?? OTHERS[hash % OTHERS.length]!
}

/**
 * The colours of workloads, which are given in the order of their creation. If an earlier one has taken a workload's colour, it gets one
 * that is still free. So does a name that is repeated for a second version. When none is free, a version still differs from the one before it.
 */
export function tonesOf(names: readonly string[]): readonly number[] {
  const tones: number[] = []
  for (const name of names) {
    const choices = [preferredTone(name), ...OTHERS]
    const versions = tones.filter((_, at) => names[at] === name)
    const free = choices.find((tone) => !tones.includes(tone))
    tones.push(free ?? choices.sort((a, b) => versions.lastIndexOf(a) - versions.lastIndexOf(b))[0]!)
  }
  return tones
}
