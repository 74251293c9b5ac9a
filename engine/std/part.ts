/**
 * Lazily loaded parts of the engine, which keep the browser's first download small.
 *
 * The reducer is synchronous and cannot load code. It throws when it needs a part that is not loaded. The caller then loads the part
 * and applies the same fact to the same world again, so the result does not depend on when parts are loaded.
 *
 * A fetch of a real URL works in the same way: the caller fetches it, and then applies the fact again.
 */

import { lazy } from './cache.ts'

const loaded = new Map<string, () => object>()

/** Thrown when a required part is not loaded. `part` is the name of its file in engine/parts. */
export interface MissingPart extends Error {
  readonly part: string
}

export const isMissingPart = (thrown: unknown): thrown is MissingPart =>
  thrown instanceof Error && 'part' in thrown && typeof thrown.part === 'string'

export function missing(name: string): never {
  const message = `part "${name}" is not loaded: import engine/parts/index.ts`
  throw Object.assign(new Error(message), { part: name })
}

/** Returns an accessor for a part. The accessor throws `MissingPart` if the part is not loaded when it is called. */
export const lazyPart =
  <Code>(name: string): (() => Code) =>
  () =>
    (loaded.get(name) ?? missing(name))() as Code

type AnyFunction = (...args: never[]) => unknown

/** A function of a part, for a table of hooks. The part is needed only when the function is called. */
export function lazyFunction<Name extends string, Code extends Record<Name, AnyFunction>>(
  part: () => Code,
  name: Name,
): Code[Name] {
  const call: AnyFunction = (...args) => part()[name](...args)
  return call as Code[Name]
}

export const isPartLoaded = (name: string): boolean => loaded.has(name)

/** Called by hosts, for the field descriptions and for parts of their own. */
export const registerPart = (name: string, code: object): void => void loaded.set(name, () => code)

/**
 * Called by the files in engine/parts. The part has the exports of all of its modules. `modulesOf` runs on first use, so the command
 * evaluates only the parts that it needs.
 */
export function registerLazyPart(name: string, modulesOf: () => readonly object[]): void {
  const code = lazy((): object => Object.assign({}, ...modulesOf()))
  loaded.set(name, code)
}
