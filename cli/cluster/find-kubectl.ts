/**
 * Finds the user's kubectl. The checked repository is untrusted, and `npx` or direnv may have put one of its folders on the PATH, so
 * neither kubectl nor a login plugin is looked up there. A kubeconfig that names a plugin by its path is the user's own choice.
 */
import { accessSync, constants, existsSync, realpathSync, statSync } from 'node:fs'
import { delimiter, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path'
import { UsageError } from '../arguments/command.ts'

export interface KubectlProgram {
  readonly path: string
  readonly env: NodeJS.ProcessEnv
  /** It is outside the repository, whose files could tell a version manager which kubectl to run. */
  readonly cwd: string
}

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : resolve(path))

function workTreeOf(path: string): string | undefined {
  if (existsSync(join(path, '.git'))) return path
  return dirname(path) === path ? undefined : workTreeOf(dirname(path))
}

/** The git work tree of each path, or else the path itself. */
const untrustedRootsOf = (checkedPaths: readonly string[]): readonly string[] =>
  checkedPaths
    .filter((path) => path !== '-')
    .flatMap((path) => [resolve(path), realPathOf(path)])
    .map((path) => workTreeOf(path) ?? path)

function isInside(root: string, path: string): boolean {
  const rest = relative(root, path)
  return rest.split(sep)[0] !== '..' && !isAbsolute(rest)
}

/** npm puts these folders of the working directory and of its parents on the PATH, which need be in no git work tree. */
const isInstalledByNpm = (path: string): boolean => /(?:^|[\\/])node_modules[\\/]\.bin(?:[\\/]|$)/.test(path)

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

/** Windows ignores the case of a variable's name. */
const variableName = (env: NodeJS.ProcessEnv, name: string): string =>
  (process.platform === 'win32' && Object.keys(env).find((key) => key.toUpperCase() === name)) || name

/** The entries of a variable such as PATH or KUBECONFIG. */
export const entriesOf = (list = ''): readonly string[] => list.split(delimiter).filter(Boolean)

/** Every program of that name, in the order of the PATH. */
function programsOnPath(name: string, env: NodeJS.ProcessEnv): readonly string[] {
  const fileName = process.platform === 'win32' ? name.replace(/(\.exe)?$/i, '.exe') : name
  return entriesOf(env[variableName(env, 'PATH')])
    .map((folder) => join(folder, fileName))
    .filter(isProgram)
}

/** `env` is that of a `KubectlProgram`, whose PATH has only trusted folders. */
export const findOnPath = (name: string, env: NodeJS.ProcessEnv): string | undefined => programsOnPath(name, env)[0]

/** @param otherwise What the user can do without kubectl. */
export function findKubectl(
  checkedPaths: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
  otherwise = 'use a snapshot with --snapshot',
): KubectlProgram {
  const roots = untrustedRootsOf(checkedPaths)
  const isTrusted = (path: string): boolean =>
    isAbsolute(path) &&
    !isInstalledByNpm(path) &&
    !roots.some((root) => isInside(root, path) || isInside(root, realPathOf(path)))
  const found = programsOnPath('kubectl', env)
  const path = found.find(isTrusted)
  if (path === undefined) {
    const cause = found[0]
      ? `"${found[0]}" is in the checked folder, in node_modules or on a relative PATH, so it is not run`
      : 'there is none on the PATH'
    throw new UsageError(`--context needs kubectl, and ${cause}. Install kubectl, or ${otherwise}`)
  }
  const pathName = variableName(env, 'PATH')
  const configName = variableName(env, 'KUBECONFIG')
  const configs = entriesOf(env[configName]).map((file) => resolve(file))
  return {
    path,
    cwd: dirname(path),
    env: {
      ...env,
      [pathName]: entriesOf(env[pathName]).filter(isTrusted).join(delimiter),
      ...(configs.length > 0 && { [configName]: configs.join(delimiter) }),
    },
  }
}
