/** `--base` reads the old revision from git, from a folder or from an archive, and says what to do if it cannot. */
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { fileText } from '../../engine/check/load/files/text.ts'
import { packChart } from '../../engine/helm/archive.ts'
import { runCommand } from '../../tests/helpers/run-command.ts'
import { parseFlags } from '../arguments/command.ts'
import { openInput } from '../check/access.ts'
import { diskFiles, withLeadingSlash } from '../disk/files.ts'
import { check } from '../subcommands/check.ts'
import { merge } from '../subcommands/merge.ts'

const start = process.cwd()
const folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'kubefold-base-')))
afterAll(() => fs.rmSync(folder, { recursive: true }))
beforeEach(() => {
  process.chdir(fs.mkdtempSync(join(folder, 'case-')))
  vi.stubEnv('GIT_CONFIG_GLOBAL', join(folder, 'none'))
  vi.stubEnv('GIT_CONFIG_NOSYSTEM', '1')
  vi.stubEnv('GIT_NO_LAZY_FETCH', undefined)
})
afterEach(() => {
  process.chdir(start)
  vi.unstubAllEnvs()
})

const SETTINGS = ['user.name=t', 'user.email=t@example.com', 'protocol.file.allow=always']
const git = (line) =>
  execFileSync('git', [...SETTINGS.flatMap((one) => ['-c', one]), ...line.split(' ')], {
    stdio: 'pipe',
    encoding: 'utf8',
  }).trim()

function write(files) {
  for (const [path, content] of Object.entries(files)) {
    fs.mkdirSync(dirname(path), { recursive: true })
    fs.writeFileSync(path, content)
  }
}

function commit(files = {}) {
  write(files)
  if (!fs.existsSync('.git')) git('init -q -b main')
  git('add -A')
  git('commit -qm step')
}

function enter(name) {
  fs.mkdirSync(name, { recursive: true })
  process.chdir(name)
}

const open = (line) => openInput(parseFlags(check, line.split(' ')))
const baseOf = async (line) => (await open(line)).base
const oldText = async (line, path) => fileText((await baseOf(line)).files, path)
const failureOf = (action) => action.then(String, ({ message }) => message)

/** Runs the command that an error ends with. */
async function followAdvice(action) {
  const message = await failureOf(action)
  git(/\n {2}git (.*)$/.exec(message)[1])
  return message
}

const configMap = (name, value = 'a') =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {key: ${value}}}\n`
const config = (source) => `{apiVersion: kubefold/v1, kind: Config, sources: [${source}]}`

describe('a git ref', () => {
  test('is its merge base with HEAD, from any working directory', async () => {
    enter('repo')
    commit({
      'app/a.yaml': 'fork',
      'app/gone.yaml': 'gone',
      'other/b.yaml': 'b',
      '.gitattributes': 'app export-ignore',
    })
    const fork = git('rev-parse HEAD')
    commit({ 'app/a.yaml': 'later' })
    git(`worktree add -q -b topic ../linked ${fork}`)
    process.chdir('../linked')
    fs.rmSync('app/gone.yaml')
    write({ 'app/a.yaml': 'edited', 'app/new.yaml': 'new' })
    const base = await baseOf('app --base main')
    expect(base.info).toEqual({ type: 'git', name: 'main', commit: fork })
    expect(base.files.list('app')).toEqual(['a.yaml', 'gone.yaml'])
    expect(base.reportedName('app/gone.yaml')).toBe('main:app/gone.yaml')
    process.chdir('other')
    expect(await oldText('.. --base main', '../app/a.yaml')).toBe('fork')
    process.chdir('../..')
    expect(await oldText('linked/app --base main', 'linked/app/a.yaml')).toBe('fork')
  })

  test('has the old size and contents of many changed files', async () => {
    const names = Array.from({ length: 12 }, (_, index) => `${index}.yaml`)
    commit(Object.fromEntries(names.map((name) => [name, name])))
    write(Object.fromEntries(names.map((name) => [name, 'new'])))
    const { files } = await baseOf('. --base HEAD')
    for (const name of names) expect([files.stat(name).size, fileText(files, name)]).toEqual([name.length, name])
  })

  test('runs no program of the repository, and leaves the index alone', async () => {
    commit({ 'a.yaml': 'old\n', '.gitattributes': '* text filter=x diff=x' })
    write({ 'a.yaml': 'new\r\n', '.git/run': `#!/bin/sh\ntouch ${process.cwd()}/ran\n` })
    fs.chmodSync('.git/run', 0o755)
    for (const key of ['filter.x.clean', 'filter.x.smudge', 'diff.x.textconv', 'core.fsmonitor'])
      git(`config ${key} .git/run`)
    const index = fs.readFileSync('.git/index')
    expect(await oldText('. --base HEAD', 'a.yaml')).toBe('old\r\n')
    expect(fs.existsSync('ran')).toBe(false)
    expect(fs.readFileSync('.git/index')).toEqual(index)
  })

  test('follows the links of the commit, behind the read gate', async () => {
    write({ 'outside/x.yaml': 'outside' })
    enter('repo')
    const links = { link: 'one', 'out.yaml': '../outside/x.yaml', loop: 'loop', 'git.yaml': '.git/config' }
    for (const [name, target] of Object.entries(links)) fs.symlinkSync(target, name)
    commit({ 'one/a.yaml': 'one', 'two/a.yaml': 'two' })
    for (const name of Object.keys(links)) fs.unlinkSync(name)
    fs.symlinkSync('two', 'link')
    const { files } = await baseOf('. --base HEAD')
    expect(fileText(files, 'link/a.yaml')).toBe('one')
    expect(files.stat('loop')).toBeUndefined()
    expect(files.refusal('out.yaml')).toContain('leads outside the git work tree')
    expect(files.refusal('git.yaml')).toContain("git's own folder")
    expect(await oldText('. --base HEAD --allow-path ../outside', 'out.yaml')).toBe('outside')
  })

  test('does not follow a checked link into another repository', async () => {
    enter('other')
    commit({ 'app/a.yaml': 'private' })
    enter('../repo')
    fs.symlinkSync('../other/app', 'app')
    commit()
    expect(await failureOf(open('app --base HEAD'))).toContain('"app" leads outside the git work tree')
    expect(await oldText('app --base HEAD --allow-path ../other', 'app/a.yaml')).toBe('private')
  })

  test('cannot be replaced by a folder that the change adds', async () => {
    commit({ 'a.yaml': 'old' })
    const id = git('rev-parse HEAD')
    git('branch prod')
    const names = [id, 'refs/heads/prod', 'HEAD~1', id.slice(0, 8)]
    commit({ 'a.yaml': 'new', ...Object.fromEntries(names.map((name) => [`${name}/a.yaml`, 'forged'])) })
    for (const name of names.slice(0, 2)) expect(await oldText(`. --base ${name}`, 'a.yaml')).toBe('old')
    for (const name of names.slice(2))
      expect(await failureOf(open(`. --base ${name}`))).toContain(`Write ./${name} for the path, or ${id} for the ref`)
    expect(await oldText(`. --base ./${id}`, 'a.yaml')).toBe('forged')
  })

  test('has the commit that it records of a submodule', async () => {
    enter('library')
    commit({ 'a.yaml': 'first' })
    enter('../repo')
    git('init -q')
    git('submodule add -q ../library library')
    commit()
    process.chdir('library')
    commit({ 'a.yaml': 'second' })
    process.chdir('..')
    expect(await oldText('. --base HEAD', 'library/a.yaml')).toBe('first')
  })

  test('has ignored files, and built subcharts of the versions that it asks for', async () => {
    const dependency = (name, version) => `{name: ${name}, version: ${version}, repository: 'https://example.com'}`
    const chart = (version) =>
      `{name: web, dependencies: [${dependency('db', version)}, ${dependency('db-ui', '1.x')}]}`
    commit({ 'web/Chart.yaml': chart('1.0.0'), '.gitignore': '*.env\nout/\n' })
    write({ 'web/Chart.yaml': chart('2.0.0'), 'web/charts/db-2.0.0.tgz': 'db', 'web/charts/db-ui-1.4.0.tgz': 'ui' })
    write({ 'web/secret.env': 'secret', 'out/a.yaml': '' })
    for (const ignored of ['', '*.tgz', 'charts']) {
      write({ '.git/info/exclude': ignored })
      const { files } = await baseOf('web --base HEAD')
      expect(files.list('web').toSorted()).toEqual(['Chart.yaml', 'charts', 'secret.env'])
      expect(files.list('web/charts')).toEqual(['db-ui-1.4.0.tgz'])
      expect(fileText(files, 'web/charts/db-ui-1.4.0.tgz')).toBe('ui')
    }
    expect(await failureOf(open('out --base HEAD'))).toContain('git ignores "out", so HEAD has no old revision of it')
  })

  test('has its own Config and values files, or else the new Config', async () => {
    commit({ 'web/Chart.yaml': 'name: web', 'old.yaml': '' })
    commit({ 'kubefold.yaml': config('{chart: web, release: old}') })
    write({
      'kubefold.yaml': config('{chart: web, release: new, values: [old.yaml, new.yaml]}, {path: new.yaml}'),
      'new.yaml': '',
    })
    expect(await baseOf('--base HEAD --values old.yaml,new.yaml')).toMatchObject({
      values: ['old.yaml'],
      config: { sources: [{ release: 'old' }] },
    })
    expect((await baseOf('--base HEAD~')).config.sources).toMatchObject([{ release: 'new', values: ['old.yaml'] }])
  })

  test.each([
    ['mian', 'Did you mean "main"?'],
    ['main~5', 'the history of main is shorter'],
    ['main...HEAD', 'is a range. Name only the old revision: --base main'],
    ['--output=x', 'is not a git ref, because it starts with "-"'],
    ['prod', 'Write ./prod for the path, or refs/heads/prod for the ref'],
    ['', '--base is empty'],
  ])('"%s" is an error', async (name, message) => {
    commit({ 'prod/a.yaml': '' })
    git('branch prod')
    expect(await failureOf(open(`. --base=${name}`))).toContain(message)
  })

  test('needs a repository, git, and trust', async () => {
    expect(await failureOf(open('. --base main'))).toContain('"." is not in a git repository')
    commit({ 'a.yaml': '' })
    expect(await failureOf(open('- --base main'))).toContain('standard input has no old revision in "main"')
    vi.stubEnv('GIT_TEST_ASSUME_DIFFERENT_OWNER', '1')
    expect(await failureOf(open('. --base main'))).toContain(
      `git config --global --add safe.directory ${process.cwd()}`,
    )
    vi.stubEnv('PATH', folder)
    expect(await failureOf(open('. --base main'))).toContain('needs git, which is not on the PATH')
  })
})

describe('both revisions are read through the same filters', () => {
  const TEXT = 'a=1\nid=$Id$\n'
  const oldBytes = async (path) => Buffer.from((await baseOf('. --base HEAD')).files.read(path))
  const ROT13 = ['clean', 'smudge'].map((key) => `[filter "rot"]\n${key} = tr a-zA-Z n-za-mN-ZA-M\n`).join('')

  /** Returns the bytes that git writes. */
  function checkOut(settings, attributes) {
    commit({ 'old/a.conf': TEXT })
    fs.appendFileSync('.git/config', settings)
    fs.rmSync('old/a.conf')
    write({ '.git/info/attributes': `*.conf ${attributes}` })
    git('checkout -q -- old')
    return fs.readFileSync('old/a.conf')
  }

  function warnings() {
    const spy = vi.spyOn(console, 'error')
    onTestFinished(() => spy.mockRestore())
    return () => spy.mock.calls.join('\n')
  }

  const MOVES = [
    ['left alone', () => {}],
    ['moved by git', () => git('mv old new')],
    ['moved', () => fs.renameSync('old', 'new')],
    ['renamed', () => fs.renameSync('old/a.conf', 'old/b.conf')],
    ['copied', () => fs.cpSync('old', 'new', { recursive: true })],
  ] as const

  describe.each([
    ['[core]\nautocrlf = true\n', ''],
    ['[core]\neol = crlf\n', 'text'],
    ['', 'eol=crlf'],
    ['', 'ident'],
    ['', 'working-tree-encoding=UTF-16LE eol=crlf'],
  ])('with %j and the attributes %j', (settings, attributes) => {
    test.each([
      ...MOVES,
      ['removed', () => git('rm -qf old/a.conf')],
      ['edited', () => fs.appendFileSync('old/a.conf', fs.readFileSync('old/a.conf'))],
    ])('a file that is %s', async (_, change) => {
      const checkedOut = checkOut(settings, attributes)
      expect(checkedOut).not.toEqual(Buffer.from(TEXT))
      change()
      expect(await oldBytes('old/a.conf')).toEqual(checkedOut)
    })
  })

  test.each(MOVES)('a file with a filter driver that is %s', async (_, change) => {
    const checkedOut = checkOut(ROT13, 'filter=rot')
    change()
    expect(await oldBytes('old/a.conf')).toEqual(checkedOut)
  })

  test('an unstaged edit under a filter driver is a change, or gets a warning', async () => {
    const printed = warnings()
    checkOut(ROT13, 'filter=rot')
    write({ 'old/a.conf': TEXT.toUpperCase() })
    fs.utimesSync('old/a.conf', 1, 1)
    await oldBytes('old/a.conf')
    expect(printed()).toContain('old/a.conf has a git filter, which is not run, and is assumed to be unchanged')
    write({ 'old/a.conf': 'edited' })
    expect(String(await oldBytes('old/a.conf'))).toBe(TEXT)
    expect(printed()).toContain('the git filter "rot" is not run')
  })

  test.each([
    ['true', 'b=2\n', TEXT],
    ['input', 'b=2\r\n', TEXT.replaceAll('\n', '\r\n')],
    ['false', TEXT.replaceAll('\n', '\r\n'), TEXT],
  ])('with autocrlf=%s, the base of a file saved as %j is %j', async (autocrlf, saved, old) => {
    checkOut(`[core]\nautocrlf = ${autocrlf}\n`, '')
    write({ 'old/a.conf': saved })
    expect(String(await oldBytes('old/a.conf'))).toBe(old)
  })

  describe('unless the change alters the attributes', () => {
    const CRLF = TEXT.replaceAll('\n', '\r\n')

    function checkOutAgain(path) {
      fs.rmSync(path)
      git(`checkout -q -- ${path}`)
      return fs.readFileSync(path)
    }

    async function bothRevisions(path) {
      const { base, files } = await open('. --base HEAD')
      return [base.files, files].map((tree) => Buffer.from(tree.read(path)))
    }

    test.each([
      ['.gitattributes', '', '*.conf eol=crlf', 'false'],
      ['app/.gitattributes', '*.conf eol=crlf', '', 'false'],
      ['.gitattributes', '[attr]dos eol=crlf\n*.conf dos', '*.conf dos', 'false'],
      ['.gitattributes', '*.conf ident', '*.conf working-tree-encoding=UTF-16LE', 'false'],
      ['app/.gitattributes', '', '*.conf -text', 'true'],
    ])('%s from %j to %j, with autocrlf=%s', async (file, oldPatterns, newPatterns, autocrlf) => {
      commit({ 'app/a.conf': TEXT, ...(oldPatterns && { [file]: oldPatterns }) })
      git(`config core.autocrlf ${autocrlf}`)
      git('config core.splitIndex true')
      const before = checkOutAgain('app/a.conf')
      if (newPatterns) write({ [file]: newPatterns })
      else git(`rm -q ${file}`)
      const gitFolder = () => [fs.readdirSync('.git'), fs.readFileSync('.git/index')]
      const untouched = gitFolder()
      const withStaleCopy = await bothRevisions('app/a.conf')
      expect(gitFolder()).toEqual(untouched)
      if (newPatterns) git(`add ${file}`)
      const after = checkOutAgain('app/a.conf')
      expect(after).not.toEqual(before)
      expect(withStaleCopy).toEqual([before, after])
      expect(await bothRevisions('app/a.conf')).toEqual([before, after])
    })

    test('by moving a file', async () => {
      commit({ 'a.conf': TEXT, '.gitattributes': '*.bat eol=crlf' })
      git('mv a.conf a.bat')
      expect([checkOutAgain('a.bat'), await oldBytes('a.conf')].map(String)).toEqual([CRLF, TEXT])
    })

    test('of a file with a filter, which gets a warning', async () => {
      const printed = warnings()
      commit({ 'a.conf': TEXT })
      write({ '.gitattributes': '*.conf filter=rot' })
      await oldBytes('a.conf')
      expect(printed()).toContain('the git attributes of a.conf have changed, but their effect is not compared')
    })

    test.each([
      ['*.sh eol=crlf', 'ConfigMap default/scripts'],
      ['* text=auto', '1 application unchanged'],
    ])('of the script of a generator to %s', async (patterns, expected) => {
      commit({ 'run.sh': TEXT, 'kustomization.yaml': 'configMapGenerator: [{name: scripts, files: [run.sh]}]' })
      write({ '.gitattributes': patterns })
      expect((await runCommand(check, '.', '--base', 'HEAD', '--no-cache')).text).toContain(expected)
    })
  })

  test('an edit that git is told to overlook is a change', async () => {
    checkOut('', '')
    git('update-index --assume-unchanged old/a.conf')
    write({ 'old/a.conf': 'edited' })
    expect(String(await oldBytes('old/a.conf'))).toBe(TEXT)
  })

  test('an LFS pointer stands for a file of the work tree or a downloaded object with its digest', async () => {
    const printed = warnings()
    const oid = createHash('sha256').update(TEXT).digest('hex')
    const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${oid}\nsize ${TEXT.length}\n`
    const stored = `.git/lfs/objects/${oid.slice(0, 2)}/${oid.slice(2, 4)}/${oid}`
    commit({ 'a.conf': pointer })
    write({ 'a.conf': 'edited', 'moved.conf': TEXT })
    expect(String(await oldBytes('a.conf'))).toBe(TEXT)
    write({ 'moved.conf': '', [stored]: TEXT })
    expect([String(await oldBytes('a.conf')), printed()]).toEqual([TEXT, ''])
    write({ [stored]: TEXT.toUpperCase() })
    expect(String(await oldBytes('a.conf'))).toBe(pointer)
    expect(printed()).toContain('only the LFS pointer of a.conf')
  })

  test('links that are checked out as text are followed, behind the read gate', async () => {
    write({ 'outside.yaml': 'outside' })
    enter('origin')
    const links = { 'a.yaml': 'link/a.txt', link: 'one', 'out.yaml': '../outside.yaml', loop: 'loop', git: '.git' }
    for (const [name, target] of Object.entries(links)) fs.symlinkSync(target, name)
    commit({ 'one/a.txt': 'old' })
    enter('../clone')
    git('clone -q -c core.symlinks=false ../origin .')
    write({ 'one/a.txt': 'new' })
    const { files, base } = await open('. --base HEAD')
    expect([fileText(base.files, 'a.yaml'), fileText(files, 'a.yaml')]).toEqual(['old', 'new'])
    for (const tree of [files, base.files]) {
      expect([tree.list('link'), tree.stat('loop')]).toEqual([['a.txt'], undefined])
      expect(tree.refusal('out.yaml')).toContain('leads outside the git work tree')
      expect(tree.refusal('git/config')).toContain("git's own folder")
    }
  })
})

// Linux opens //tmp/folder too, so it can stand for the share "folder" of the host "tmp".
test.skipIf(process.platform !== 'linux')('a work tree may be on a network share of Windows', async () => {
  commit({ 'app/a.yaml': 'old' })
  write({ 'app/a.yaml': 'new' })
  const app = `/${process.cwd()}/app`
  Object.defineProperty(process, 'platform', { value: 'win32' })
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: 'linux' }))
  const realPath = (path) => withLeadingSlash(`/${resolve(path)}`)
  expect(toPlatformPath(realPath('app'))).toBe(app)
  const fileSystem = { files: { ...diskFiles, realPath }, findConfig: () => undefined }
  for (const path of ['app', app]) {
    const { files, base } = await openInput(parseFlags(check, [path, '--base', 'HEAD']), [], undefined, fileSystem)
    expect([fileText(base.files, `${path}/a.yaml`), fileText(files, `${path}/a.yaml`)]).toEqual(['old', 'new'])
  }
})

describe('an incomplete clone gets a command that completes it', () => {
  function remote() {
    enter('remote')
    commit({ 'app/a.yaml': 'fork', 'other/b.yaml': 'b' })
    git('tag -a v1.0.0 -m release')
    git('checkout -qb topic')
    commit({ 'app/a.yaml': 'topic' })
    git('checkout -q main')
    commit({ 'app/c.yaml': 'main' })
    git('checkout -q --detach')
    git('merge -q --no-ff -m merge topic')
    git('update-ref refs/pull/1/merge HEAD')
    git('config uploadpack.allowFilter true')
    const url = `file://${process.cwd()}`
    enter('../clone')
    return url
  }

  test.each(['origin/main', 'main', 'v1.0.0', 'HEAD~1'])('a shallow clone without %s', async (ref) => {
    git(`clone -q --depth 1 -b topic ${remote()} .`)
    expect(await followAdvice(open(`. --base ${ref}`))).toContain('git fetch --unshallow origin')
    expect(await oldText(`. --base ${ref}`, 'app/a.yaml')).toBe('fork')
  })

  test('the detached merge commit of a pull request', async () => {
    const url = remote()
    git('init -q')
    git(`remote add origin ${url}`)
    git('fetch -q --depth 1 origin +refs/pull/1/merge:refs/remotes/pull/1/merge +main:refs/remotes/origin/main')
    git('checkout -q pull/1/merge')
    expect(await followAdvice(open('. --base origin/main'))).toContain('does not reach back to the merge base')
    expect(await oldText('. --base origin/main', 'app/c.yaml')).toBe('main')
  })

  test('a partial clone without the Config of the base', async () => {
    enter('remote')
    commit({ 'kubefold.yaml': config('{path: old}'), 'old/a.yaml': '', 'new/a.yaml': '' })
    commit({ 'kubefold.yaml': config('{path: new}') })
    git('config uploadpack.allowFilter true')
    const url = `file://${process.cwd()}`
    enter('../clone')
    git(`clone -q --filter=blob:none ${url} .`)
    expect(await followAdvice(open('--base HEAD~1'))).toContain('lacks the file kubefold.yaml')
    expect((await baseOf('--base HEAD~1')).config.sources).toMatchObject([{ path: 'old' }])
  })

  test.each(['blob:none', 'tree:0'])('a sparse clone with --filter=%s', async (filter) => {
    git(`clone -q --filter=${filter} --sparse -b topic ${remote()} .`)
    git('sparse-checkout set app')
    expect(await followAdvice(oldText('. --base origin/main', 'app/a.yaml'))).toContain('this partial clone lacks')
    const { files } = await baseOf('. --base origin/main')
    expect([fileText(files, 'app/a.yaml'), files.list('.')]).toEqual(['fork', ['app']])
  })
})

describe('a folder', () => {
  test.each([
    ['v2/app --base v1/app', 'v2/app/a.yaml', 'v1/app/a.yaml'],
    ['v2/app/a.yaml --base v1/app/a.yaml', 'v2/app/a.yaml', 'v1/app/a.yaml'],
    ['v2/app/a.yaml --base v1/app', 'v2/app/a.yaml', 'v1/app/a.yaml'],
    ['v2/app/a.yaml --base old.yaml', 'v2/app/a.yaml', 'old.yaml'],
    ['v2/app --base checkout', 'v2/app/a.yaml', 'checkout/v2/app/a.yaml'],
    ['v2/app --base v1/app', 'v2/common/kustomization.yaml', 'v1/common/kustomization.yaml'],
    ['v2/app --base v1/app --values v2/values.yaml', 'v2/values.yaml', 'v1/values.yaml'],
    ['v2/app --base v1/app --values old.yaml', 'old.yaml', 'old.yaml'],
  ])('%s reads %s from %s', async (line, path, old) => {
    const inner = ['app/a.yaml', 'common/kustomization.yaml', 'values.yaml']
    const paths = [...inner.flatMap((one) => [`v1/${one}`, `v2/${one}`]), 'old.yaml', 'checkout/v2/app/a.yaml']
    write(Object.fromEntries(paths.map((one) => [one, configMap('a', one)])))
    const base = await baseOf(line)
    expect([fileText(base.files, path), base.reportedName(path)]).toEqual([configMap('a', old), old])
  })

  test('may be a chart archive, and is not part of the new revision', async () => {
    write({
      'Chart.yaml': 'name: new',
      'old.tgz': Buffer.from(packChart({ raw: {}, metadata: { name: 'old' } }), 'latin1'),
    })
    const { base, files } = await open('. --base old.tgz')
    expect([fileText(base.files, 'Chart.yaml'), files.stat('old.tgz')]).toEqual(['name: old\n', undefined])
  })

  test('cannot leave its own root', async () => {
    write({ 'a/new/x.yaml': '', 'b/old/x.yaml': '', 'b/secret.yaml': 'secret' })
    fs.symlinkSync('../secret.yaml', 'b/old/link.yaml')
    const { files } = await baseOf('a/new --base b/old')
    expect([fileText(files, 'a/new/link.yaml'), fileText(files, 'a/secret.yaml')]).toEqual(['', ''])
  })
})

describe('the command', () => {
  const run = (line) => runCommand(check, ...line.split(' '))

  test('checks added and removed paths, and quotes the lines of the base', async () => {
    commit({ 'gone/a.yaml': configMap('gone', 'old-line') })
    fs.rmSync('gone', { recursive: true })
    write({ 'added/a.yaml': configMap('added') })
    const { applications } = JSON.parse((await run('gone added --base HEAD --static --json')).text)
    expect(applications.map(({ name, change }) => `${name} ${change.status}`)).toEqual(['added added', 'gone removed'])
    vi.stubEnv('GITHUB_ACTIONS', 'true')
    const { text } = await run('gone --base HEAD --static --verbose --report r.sarif')
    expect(text).toMatch(/HEAD:gone\/a.yaml:1[\s\S]*old-line/)
    expect(text).toMatch(/^::\w+ file=gone\/a.yaml,line=1,.*In the base: HEAD:gone\/a.yaml:1/m)
    expect(fs.readFileSync('r.sarif', 'utf8')).toContain('"uri": "gone/a.yaml"')
  })

  test('merges shards only if the base is the same', async () => {
    commit({ 'app/a.yaml': configMap('a') })
    write({ 'app/a.yaml': configMap('a', 'b') })
    const line = 'app --base HEAD --static --jobs 1'
    write({ 'shards.log': `${(await run(`${line} --shard 1/2`)).text}\n${(await run(`${line} --shard 2/2`)).text}` })
    expect((await runCommand(merge, 'shards.log', '--json')).text).toBe((await run(`${line} --json`)).text)
    commit()
    expect(await failureOf(runCommand(merge, 'shards.log'))).toContain(
      'the base HEAD has changed since the shards read it',
    )
  })

  test.each(['--each a.yaml', '--write-baseline b.yaml'])('refuses %s', async (flags) => {
    expect(await failureOf(run(`. --base HEAD ${flags}`))).toMatch(/does not support --base|without --base/)
  })
})
