/** Creates the git repositories of a case. Authors and dates are fixed, so a replay has the commit hashes of the recording. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { CASE_REPOSITORY, type GitCommit, type GitOpsCase, gitUrl } from './case.ts'

const DATE = '2026-01-05T09:00:00Z'

/** The repositories last for one case, so git need not flush them to the disk, or start its maintenance after a commit. */
const SHORT_LIVED = ['-c', 'core.fsync=none', '-c', 'maintenance.auto=false']

function git(folder: string, ...args: readonly string[]): string {
  const env = { PATH: process.env.PATH, GIT_CONFIG_NOSYSTEM: '1', GIT_AUTHOR_DATE: DATE, GIT_COMMITTER_DATE: DATE }
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com']
  return execFileSync('git', [...author, ...SHORT_LIVED, ...args], { cwd: folder, env, encoding: 'utf8' }).trim()
}

export const workTreeOf = (root: string, repository: string): string => join(root, `${repository}.git`)

const headOf = (root: string, repository: string): string => git(workTreeOf(root, repository), 'rev-parse', 'HEAD')

function addSubmodule(root: string, folder: string, path: string, repository: string): void {
  mkdirSync(join(folder, path))
  git(folder, 'update-index', '--add', '--cacheinfo', `160000,${headOf(root, repository)},${path}`)
  git(folder, 'config', '--file', '.gitmodules', `submodule.${path}.path`, path)
  git(folder, 'config', '--file', '.gitmodules', `submodule.${path}.url`, gitUrl(repository))
}

/** Commits on `main`, or on a new branch that starts there. */
export function addCommit(root: string, repository: string, { files, tag, branch }: GitCommit): void {
  const folder = workTreeOf(root, repository)
  if (!existsSync(folder)) {
    mkdirSync(folder, { recursive: true })
    git(folder, 'init', '--quiet', '--initial-branch=main', '--template=')
    git(folder, 'remote', 'add', 'origin', gitUrl(repository))
  }
  if (branch) git(folder, 'switch', '--quiet', '--create', branch)
  for (const [path, content] of Object.entries(files)) {
    // Unlike rmSync, git also removes the folders that become empty, as a checkout would.
    if (content === null) {
      git(folder, 'rm', '--quiet', '-r', path)
      continue
    }
    const file = join(folder, path)
    rmSync(file, { recursive: true, force: true })
    mkdirSync(dirname(file), { recursive: true })
    if (typeof content === 'string') writeFileSync(file, content)
    else if ('link' in content) symlinkSync(content.link, file)
    else addSubmodule(root, folder, path, content.submodule)
  }
  git(folder, 'add', '--all', '--force')
  git(folder, 'commit', '--quiet', '--allow-empty', '--message', 'Update')
  if (tag) git(folder, 'tag', tag)
  if (branch) git(folder, 'switch', '--quiet', 'main')
}

/** Creates the other repositories, and the first revision of the case's own. */
export function createRepositories(root: string, gitOpsCase: GitOpsCase): void {
  for (const [repository, commits] of Object.entries(gitOpsCase.git))
    for (const commit of commits) addCommit(root, repository, commit)
  addCommit(root, CASE_REPOSITORY, { files: gitOpsCase.files })
}
