/** Ends the attempt to make a change in the user's files. */

const NOT_EDITABLE = 'NotEditable'

export interface NotEditable extends Error {
  readonly name: typeof NOT_EDITABLE
}

/** The reason completes "The files cannot be edited, because …". It never quotes a value. */
export const notEditable = (reason: string): NotEditable =>
  Object.assign(new Error(reason), { name: NOT_EDITABLE } as const)

export const isNotEditable = (value: unknown): value is NotEditable =>
  value instanceof Error && value.name === NOT_EDITABLE

export function unlessNotEditable<Result>(attempt: () => Result): Result | NotEditable {
  try {
    return attempt()
  } catch (error) {
    if (isNotEditable(error)) return error
    throw error
  }
}
