/** The stages in which a figure plays a lookup: the name, then each query and its answer, and then the result. */

export const sentAt = (attempt: number): number => 2 * attempt + 1

export const answeredAt = (attempt: number): number => 2 * attempt + 2

export const lastStageOf = ({ attempts }: { readonly attempts: readonly { readonly answer: unknown }[] }): number =>
  sentAt(attempts.filter(({ answer }) => answer).length)
