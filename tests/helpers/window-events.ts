/** Gives the global object the listeners of a window, until the test ends. */
import { onTestFinished, vi } from 'vitest'

/** Returns the function that sends the window an event. */
export function stubWindowEvents(): (type: string, fields?: object) => Event {
  const target = new EventTarget()
  vi.stubGlobal('addEventListener', target.addEventListener.bind(target))
  vi.stubGlobal('removeEventListener', target.removeEventListener.bind(target))
  onTestFinished(() => void vi.unstubAllGlobals())
  return (type, fields) => {
    const event = Object.assign(new Event(type, { cancelable: true }), fields)
    target.dispatchEvent(event)
    return event
  }
}
