/** Shared building blocks for controllers: sequential writes and finalizer removal. */
import type { KubeObject } from '../api/object.ts'
import type { Command } from '../client/controller.ts'

const LOOK_AGAIN: Command = { do: 'lookAgain', after: 0 }

/** Makes one write and requeues, so that the next write is based on its result. */
export const oneStep = (command: Command): readonly Command[] => [command, LOOK_AGAIN]

/** Removes a finalizer, omitting the list if it becomes empty. */
export function withoutFinalizer<T extends KubeObject>(object: T, finalizer: string): T {
  const { finalizers = [], ...metadata } = object.metadata
  const left = finalizers.filter((one) => one !== finalizer)
  return { ...object, metadata: { ...metadata, ...(left.length > 0 && { finalizers: left }) } }
}
