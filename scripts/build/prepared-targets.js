// Decides what npm's `prepare` script builds. npm runs it both to set up a clone and to make a package, such as from a git URL.
import { relative } from 'node:path'
import { fromRoot } from './targets.js'

/** What runs from a clone without a further step. `npm start` adds the course. */
const CLONE_TARGETS = ['command', 'library', 'schemas']

/**
 * Returns the names of the targets, or none for all. Whatever is not recognised as the set-up of this clone builds everything.
 * @param {NodeJS.ProcessEnv} env
 * @returns {readonly string[]}
 */
export function targetsToPrepare(env) {
  const project = env.npm_config_local_prefix
  const isInstall = env.npm_command === 'ci' || env.npm_command === 'install'
  const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global'
  const isThisClone = project !== undefined && relative(project, fromRoot()) === ''
  const setsUpClone = env.npm_lifecycle_event === 'prepare' && isInstall && !isGlobal && isThisClone
  return setsUpClone ? CLONE_TARGETS : []
}
