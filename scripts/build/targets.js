// Decides which build outputs are out of date. Plain JavaScript, like the bundler that loads it.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

/**
 * @typedef {object} Target
 * @property {string} name
 * @property {readonly string[]} sources Files and folders, relative to the project root.
 * @property {string} output A file that exists once the target is built.
 * @property {string} [settings] Anything else that the output depends on.
 * @property {() => string} [phase] How far the build of a slow target has come.
 * @property {() => Promise<void> | void} build
 */

/** @param {...string} path */
export const fromRoot = (...path) => join(ROOT, ...path)

/**
 * The newest modification time at or below a path. Folders count, so that removing a file is a change.
 * @param {string} path
 * @returns {number}
 */
function lastModified(path) {
  const stats = statSync(path, { throwIfNoEntry: false })
  if (!stats?.isDirectory()) return stats?.mtimeMs ?? 0
  return readdirSync(path).reduce((time, name) => Math.max(time, lastModified(path + sep + name)), stats.mtimeMs)
}

/** @param {Target} target */
const stampFileOf = ({ name }) => fromRoot('dist/stamps', name)

/** @param {Target} target */
const stampOf = ({ sources, settings }) =>
  JSON.stringify([settings, ...sources.map((source) => Math.floor(lastModified(fromRoot(source))))])

/** @param {Target} target */
export function isUpToDate(target) {
  const file = stampFileOf(target)
  return existsSync(fromRoot(target.output)) && existsSync(file) && readFileSync(file, 'utf8') === stampOf(target)
}

/** @param {Target} target */
async function buildIfStale(target) {
  if (isUpToDate(target)) return
  const file = stampFileOf(target)
  const stamp = stampOf(target)
  mkdirSync(dirname(file), { recursive: true })
  rmSync(file, { force: true })
  await target.build()
  writeFileSync(file, stamp)
}

/** @type {Map<string, Promise<void>>} */
const running = new Map()

/**
 * Builds a target unless its sources are unchanged since its last build. Callers that overlap share one build.
 * @param {Target} target
 */
export function update(target) {
  const build = running.get(target.name) ?? buildIfStale(target).finally(() => running.delete(target.name))
  running.set(target.name, build)
  return build
}
