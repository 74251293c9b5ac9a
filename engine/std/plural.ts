/** A count with its noun, for messages: `1 Pod`, `3 Pods`. The noun must have a regular plural. */
export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`
