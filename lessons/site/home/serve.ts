/** Runs the home page's cluster in the worker. It has no timer: time passes only when the page sends a tick. */
import { loadPart, withParts } from '../worker/parts.ts'
import { applyCommand, startDemo } from './demo.ts'
import { type Demo, frameOf } from './demo-state.ts'
import type { Command, Reply } from './protocol.ts'

let demo: Demo | undefined

const reply = (message: Reply): void => postMessage(message)

export function handleHomeCommand(command: Command): void {
  const work = (): void => {
    demo ??= startDemo()
    demo = applyCommand(demo, command)
    reply({ frame: frameOf(demo) })
  }
  withParts(work, loadPart, (error) => reply({ error: String(error) }))
}
