/** An essay counts the responses to many requests with `uniq -c`. Where a proxy picks at random, the counts differ from run to run. */

/** `uniq -c` pads the count to seven columns. */
const COUNT = /^(?=[ \d]{6}\d ) +(\d+)/gm

/** In standard deviations. */
const TOLERANCE = 3

const countsIn = (output: string): readonly number[] => [...output.matchAll(COUNT)].map(([count]) => Number(count))

const withoutCounts = (output: string): string => output.replace(COUNT, '').trim()

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0)

/** Whether two outputs differ only in their counts, and by no more than two random samples of the same size would. */
export function isSameSample(output: string, other: string): boolean {
  const counts = countsIn(output)
  const otherCounts = countsIn(other)
  const size = sum(counts)
  if (size === 0 || size !== sum(otherCounts) || withoutCounts(output) !== withoutCounts(other)) return false
  return counts.every((count, index) => {
    const otherCount = otherCounts[index] ?? 0
    const share = (count + otherCount) / (2 * size)
    return Math.abs(count - otherCount) <= TOLERANCE * Math.sqrt(2 * size * share * (1 - share))
  })
}
