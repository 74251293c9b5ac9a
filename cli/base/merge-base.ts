/** Resolves a ref to its merge base with HEAD, or says which `git fetch` makes that possible. */
import { similarName } from '../../engine/std/similar-name.ts'
import { UsageError } from '../arguments/command.ts'
import { commandLine, gitAnswer, recordsOf, runGit } from './git.ts'

export interface WorkTree {
  readonly root: string
  /** The working directory is in it. */
  readonly isHere: boolean
}

export const commitOf = (root: string, name: string): string | undefined =>
  name.startsWith('-') ? undefined : gitAnswer(root, ['rev-parse', '--verify', '--quiet', `${name}^{commit}`])

const linesOf = (root: string, args: readonly string[]): readonly string[] => recordsOf(runGit(root, args), '\n')

/** The arguments of `git fetch` that create this name. */
function fetchTarget(name: string, remotes: readonly string[]): readonly string[] {
  const short = name.replace(/^(refs\/)?remotes\//, '')
  const remote = remotes.find((one) => short.startsWith(`${one}/`))
  if (remote) {
    const branch = short.slice(remote.length + 1)
    return [remote, `+${branch === 'HEAD' ? '' : 'refs/heads/'}${branch}:refs/remotes/${short}`]
  }
  const defaultRemote = remotes.includes('origin') ? 'origin' : remotes[0]!
  // A full commit id can be fetched by itself. An abbreviated one cannot, so all branches are fetched.
  if (/^[0-9a-f]{40,64}$/.test(name)) return [defaultRemote, name]
  if (/^[0-9a-f]{7,}$/.test(name)) return [defaultRemote, `+refs/heads/*:refs/remotes/${defaultRemote}/*`]
  if (name.startsWith('refs/')) return [defaultRemote, `${name}:${name}`]
  // A name such as `v1.2` or `chart-1.2.3` is taken for a tag, and any other for a branch.
  return /^v?\d+\.\d|-v?\d+\.\d+\.\d/.test(name) ? [defaultRemote, 'tag', name] : [defaultRemote, `${name}:${name}`]
}

/** Undefined if there is no remote. `ref` is absent if only history is missing. */
function fetchCommand({ root, isHere }: WorkTree, isShallow: boolean, ref?: string): string | undefined {
  const remotes = linesOf(root, ['remote'])
  if (remotes.length === 0) return undefined
  const target = fetchTarget(ref ?? 'HEAD', remotes).slice(0, ref === undefined ? 1 : undefined)
  return commandLine(root, isHere, ['fetch', ...(isShallow ? ['--unshallow'] : []), ...target])
}

function tooShallow(tree: WorkTree, what: string, ref: string): UsageError {
  const isRemote = linesOf(tree.root, ['remote']).some((remote) => ref.startsWith(`${remote}/`))
  const command = fetchCommand(tree, true, isRemote ? ref : undefined)
  return new UsageError(
    `--base: this shallow clone does not reach back to ${what}. Fetch its history${command ? `:${command}` : ''}`,
  )
}

function unknownRef(tree: WorkTree, name: string, isShallow: boolean): UsageError {
  // `main~2` and `main^` start from the ref `main`.
  const ref = name.replace(/[~^].*/, '')
  if (ref !== name && commitOf(tree.root, ref))
    return isShallow
      ? tooShallow(tree, name, ref)
      : new UsageError(`--base: there is no commit "${name}", because the history of ${ref} is shorter`)
  const refs = linesOf(tree.root, ['for-each-ref', '--format=%(refname:short)'])
  const problem = `--base: "${name}" is not a file, a folder or a git ref of this clone`
  const meant = refs.find((one) => one === `origin/${ref}`) ?? similarName(ref, [...refs, 'HEAD'])
  if (meant) return new UsageError(`${problem}. Did you mean "${meant}${name.slice(ref.length)}"?`)
  const isRefName = !/\.(ya?ml|json|tgz)$/.test(ref) && gitAnswer(tree.root, ['check-ref-format', `refs/${ref}`]) === ''
  const command = isRefName ? fetchCommand(tree, isShallow, ref) : undefined
  return new UsageError(command ? `${problem}. If the remote has it, run:${command}` : problem)
}

export function mergeBaseOf(tree: WorkTree, name: string): string {
  const { root } = tree
  if (name.startsWith('-')) throw new UsageError(`--base "${name}" is not a git ref, because it starts with "-"`)
  // `main..HEAD` and `main...` are ranges, but `../old` is not.
  if (/[^/.]\.\.\.?[^/]|[^/.]\.\.\.?$/.test(name))
    throw new UsageError(`--base "${name}" is a range. Name only the old revision: --base ${name.split('..')[0]}`)
  const isShallow = linesOf(root, ['rev-parse', '--is-shallow-repository'])[0] === 'true'
  const head = commitOf(root, 'HEAD')
  const commit = name === 'HEAD' ? head : commitOf(root, name)
  if (!head) throw new UsageError('--base: the git repository has no commit yet, so there is nothing to compare with')
  if (!commit) throw unknownRef(tree, name, isShallow)
  const mergeBase = commit === head ? head : gitAnswer(root, ['merge-base', commit, head])
  if (mergeBase) return mergeBase
  if (isShallow) throw tooShallow(tree, `the merge base of ${name} and HEAD`, name.replace(/[~^].*/, ''))
  throw new UsageError(
    `--base: ${name} and HEAD have no common history. To compare them anyway, check ${name} out into a folder and name that`,
  )
}
