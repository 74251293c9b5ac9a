/** A worker's side of worker-client.ts. */
import { type BirpcReturn, createBirpc } from 'birpc'

type Functions = Record<string, (...args: unknown[]) => unknown>

let page: BirpcReturn<Functions, object, false>

/** Resolves with the part's code, unless the part has registered itself. */
type ImportPart = (name: string) => Promise<object | undefined>

/** Only the worker's entry point knows where the parts are, because some belong to features. */
export let importPart: ImportPart

/** Answers the page's calls with the functions of a service, in order, once that has loaded. */
export function serve(service: Promise<object>, parts: ImportPart): void {
  importPart = parts
  // Each call reports the failure.
  service.catch(() => undefined)
  page = createBirpc<Functions, object, false>(
    {},
    {
      post: (message) => postMessage(message),
      on: (receive) => addEventListener('message', ({ data }) => receive(data)),
      proxify: false,
      // Without it, a call whose result cannot be cloned gets no answer.
      onGeneralError: () => true,
      resolver:
        (name) =>
        async (...args) =>
          ((await service) as Functions)[name]!(...args),
    },
  )
}

/** The functions that send events to the page. */
export const pageEvents = <Events>(): Events =>
  new Proxy(
    {},
    {
      get:
        (_, name: string) =>
        (...args: unknown[]) =>
          void page.$callEvent(name, ...args),
    },
  ) as Events
