/**
 * Keeps the expensive results of the site's build in dist/site-cache, under a hash of the code and of their inputs.
 *
 * The results are the simulations, the worker's files, the compiled MDX and the preview images. An edit of a lesson or a figure computes
 * only its own results again, and an edit of code computes all of them.
 */
import { createHash, randomUUID } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { lazy } from '#engine/std/cache.ts'
import { codeVersion } from './code-version.ts'

/** JSON data with everything that a result depends on, except code. */
type Inputs = readonly unknown[]

export interface Cache {
  /** Computes the result unless it is stored. A failure is not stored. */
  readonly get: <Result>(inputs: Inputs, compute: () => Result | Promise<Result>) => Promise<Result>
  /** Undefined if the result is not stored. */
  readonly read: <Result>(inputs: Inputs) => Result | undefined
}

/** Removes the results of other versions of the code. Several threads may use the cache at once. */
export function openCache(root: string): Cache {
  const versions = join(root, 'dist/site-cache')
  const version = codeVersion(root)
  mkdirSync(join(versions, version), { recursive: true })
  for (const name of readdirSync(versions))
    if (name !== version) rmSync(join(versions, name), { recursive: true, force: true })

  const fileOf = (inputs: Inputs): string =>
    join(versions, version, createHash('sha256').update(JSON.stringify(inputs)).digest('hex'))

  function read<Result>(inputs: Inputs): Result | undefined {
    const file = fileOf(inputs)
    return existsSync(file) ? deserialize(readFileSync(file)) : undefined
  }

  async function get<Result>(inputs: Inputs, compute: () => Result | Promise<Result>): Promise<Result> {
    const stored = read<Result>(inputs)
    if (stored !== undefined) return stored
    const result = await compute()
    // A development server outlives its version, whose folder a later version removes.
    mkdirSync(join(versions, version), { recursive: true })
    // An interrupted build must not leave part of a result.
    const temporary = join(versions, version, `${randomUUID()}.tmp`)
    writeFileSync(temporary, serialize(result))
    renameSync(temporary, fileOf(inputs))
    return result
  }

  return { get, read }
}

/** The build runs in the project's root. */
export const siteCache = lazy((): Cache => openCache(process.cwd()))
