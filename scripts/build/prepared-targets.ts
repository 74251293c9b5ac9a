/** Decides what npm's `prepare` script builds. npm runs it both to set up a clone and to make a package, such as from a git URL. */
import { basename, relative } from 'node:path'
import { fromRoot } from './targets.js'

/**
 * pre-commit installs a hook into a Node environment of its own, in a folder such as node_env-system. Its variable PRE_COMMIT
 * would not do: `pre-commit install-hooks` does not set it, and every hook that a user writes inherits it.
 */
const installsPreCommitHook = (env: NodeJS.ProcessEnv): boolean =>
  basename(env.NODE_VIRTUAL_ENV ?? '').startsWith('node_env-')

/**
 * A clone needs no build, because the command and `npm start` each build what they use. Whatever is not recognised as the set-up
 * of this clone or of a hook builds everything.
 */
export function whatToPrepare(env: NodeJS.ProcessEnv): 'nothing' | 'command' | 'everything' {
  if (installsPreCommitHook(env)) return 'command'
  const project = env.npm_config_local_prefix
  const isInstall = env.npm_command === 'ci' || env.npm_command === 'install'
  const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global'
  const isThisClone = project !== undefined && relative(project, fromRoot()) === ''
  const setsUpClone = env.npm_lifecycle_event === 'prepare' && isInstall && !isGlobal && isThisClone
  return setsUpClone ? 'nothing' : 'everything'
}
