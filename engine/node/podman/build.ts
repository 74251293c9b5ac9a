/**
 * `podman build`. Each Dockerfile instruction produces an image from the previous one, and is cached by its parent and
 * its inputs.
 *
 * Upstream: github.com/containers/buildah (messages of 1.43)
 * Left out: cross-platform builds, secrets, parallel stages. An unknown USER fails at build time rather than at run
 * time.
 */

import {
  ancestors,
  baseName,
  directory,
  type Files,
  noFiles,
  normalPath,
  parentOf,
  textFile,
} from '../../images/file-tree.ts'
import type { ImageContent } from '../../images/registry/image-content.ts'
import { accountRow } from '../../images/registry/image-files.ts'
import type { ShellFiles } from '../../shell/command.ts'
import type { At } from '../../std/at.ts'
import { getSorted, setSorted } from '../../std/sorted.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import { copied, filesBelow, type Order, withoutIgnored } from './copying.ts'
import { expanded, listOf, readDockerfile, type Stage, type Step, wordsOf } from './dockerfile.ts'
import { runInside } from './inside.ts'
import { filesOf, findOwn, idOf, layerSize, named, type OwnImage, ownName, shortId, textOfFiles } from './own-image.ts'
import { type Fetching, fetchOwn } from './registries.ts'

/** A piece of output, and its delay after the previous one. */
export interface Said {
  readonly text: string
  readonly after?: Millis
  readonly isError?: true
}

export interface Wish {
  readonly dockerfile: string
  /** The build context directory. */
  readonly context: string
  readonly names: readonly string[]
  readonly values: ReadonlyMap<string, string>
  readonly target?: string
  readonly ignoresCache: boolean
}

export interface Outcome {
  readonly images: readonly OwnImage[]
  readonly said: readonly Said[]
  readonly code: number
}

interface Work {
  readonly wish: Wish
  readonly files: ShellFiles
  readonly fetching: Fetching
  readonly draw: At['draw']
  now: Millis
  images: readonly OwnImage[]
  readonly said: Said[]
  /** The result of each stage, by name. */
  readonly built: Map<string, OwnImage>
}

/** Aborts the build. It is thrown and caught only within this file. */
interface Stopped {
  readonly why: string
  readonly code: number
}

const stop = (why: string, code = 125): Stopped => ({ why, code })

const STEP_TIME: Millis = 200

function say(work: Work, text: string, after: Millis = 0, isError?: true): void {
  work.now += after
  work.said.push({ text, ...(after > 0 && { after }), ...(isError && { isError }) })
}

/** The planned effect of an instruction, computed before the cache lookup. */
interface Change {
  /** Additional cache key input: the copied files or argument values. */
  readonly depends?: string
  readonly by: string
  readonly make: () => { readonly content: ImageContent; readonly sizeBytes?: number }
}

type Making = (work: Work, image: OwnImage, step: Step, scope: Scope) => Change

interface Scope {
  readonly variables: Map<string, string>
  /** The names of the stage's build arguments. */
  readonly given: string[]
}

const only = (text: string, content: () => ImageContent): Change => ({
  by: `/bin/sh -c #(nop) ${text}`,
  make: () => ({ content: content() }),
})

const setting =
  (field: keyof ImageContent, read: (text: string, image: OwnImage) => unknown): Making =>
  (_work, image, { keyword, rest }, { variables }) => {
    const text = expanded(rest, variables)
    return only(`${keyword} ${text}`, () => ({ ...image.content, [field]: read(text, image) }))
  }

/** Parses the exec form or the shell form of a command. */
const commandIn = (text: string): readonly string[] => listOf(text) ?? ['/bin/sh', '-c', text]

const withDirectory = (files: Files, path: string): Files =>
  ancestors(path).reduce((all, one) => (getSorted(all, one) ? all : setSorted(all, one, directory())), files)

const within = ({ workingDirectory = '/' }: ImageContent, path: string): string =>
  path.startsWith('/') ? path : `${workingDirectory}/${path}`

function idsOf(files: Files, user: string): string {
  const [name = '', group] = user.split(':')
  const account = /^\d+$/.test(name) ? ['', '', name, name] : accountRow(files, '/etc/passwd', name)
  if (!account) throw stop(`unable to find user ${name}: no matching entries in passwd file`)
  if (group === undefined) return /^\d+$/.test(name) ? name : `${account[2]}:${account[3]}`
  const gid = /^\d+$/.test(group) ? group : accountRow(files, '/etc/group', group)?.[2]
  if (gid === undefined) throw stop(`unable to find group ${group}: no matching entries in group file`)
  return `${account[2]}:${gid}`
}

function change(tree: Files, content: ImageContent, before: Files) {
  return { content: { ...content, tree }, sizeBytes: layerSize(before, tree) }
}

const workdir: Making = (_work, image, { rest }, { variables }) => {
  const path = normalPath(within(image.content, expanded(rest, variables)))
  const before = filesOf(image)
  return {
    by: `/bin/sh -c #(nop) WORKDIR ${path}`,
    make: () => change(withDirectory(before, path), { ...image.content, workingDirectory: path }, before),
  }
}

const run: Making = (work, image, { rest }, { variables, given }) => {
  const argv = listOf(rest) ?? ['/bin/sh', '-c', rest]
  const values = given.map((name) => `${name}=${variables.get(name) ?? ''}`)
  const prefix = values.length > 0 ? `|${values.length} ${values.join(' ')} ` : ''
  return {
    by: `${prefix}/bin/sh -c ${rest}`,
    make: () => {
      const before = filesOf(image)
      const environment = Object.fromEntries(given.map((name) => [name, variables.get(name) ?? '']))
      const at = { now: work.now, draw: work.draw }
      const ran = runInside(image.content, argv, environment, at, idOf(image.id, rest, work.now))
      if (typeof ran === 'string') throw stop(ran, 127)
      for (const { text, stream } of ran.printed) say(work, text, 0, stream === 'stderr' ? true : undefined)
      if (ran.code === undefined) throw stop('the command never exits')
      if (ran.code !== 0) {
        for (let time = 0; time < 2; time++) say(work, `subprocess exited with status ${ran.code}\n`, 0, true)
        throw stop(`exit status ${ran.code}`, ran.code)
      }
      work.now += ran.took
      const content = MAKES.test(rest) ? { ...image.content, otherwise: 'stand-in' } : image.content
      return change(ran.files, content, before)
    },
  }
}

/**
 * Matches package managers and compilers. Their output is unknown, so the image then accepts any command as a stand-in.
 */
const MAKES =
  /\b(?:npm|npx|yarn|pnpm|pip3?|poetry|uv|go|mvnw?|gradlew?|bundle|gem|composer|cargo|dotnet|make|gcc|javac) +\w/

function sourceFiles(work: Work, from: string | undefined): { readonly files: Files; readonly image?: OwnImage } {
  if (from === undefined) return { files: withoutIgnored(filesBelow(work.files, work.wish.context)) }
  const image = work.built.get(from) ?? findOwn(work.images, from) ?? pulled(work, from)
  if (!image) throw stop(`COPY --from=${from}: no stage or image found with that name`)
  return { files: filesOf(image), image }
}

/** Directory names that typically hold static pages or libraries rather than an executable. */
const FOLDER = /^(?:\.next|_site|browser|build|dist|html|node_modules|out|public|site-packages|static|venv|vendor|www)$/

const PAGE = '<h1>kubefold does not model what makes these pages</h1>\n'

/** Adds a placeholder for a build artifact. */
function withMade(files: Files, source: string): Files {
  const path = normalPath(source.replaceAll('*', 'app'))
  const isFolder = source.endsWith('/') || FOLDER.test(baseName(path))
  const made = isFolder ? `${path}/index.html` : path
  return setSorted(withDirectory(files, parentOf(made)), made, textFile(isFolder ? PAGE : '', 0o755))
}

/** Copies from a stage, inventing placeholders for missing files if the stage ran a build tool. */
function copiedFrom(before: Files, files: Files, order: Order, image: OwnImage | undefined) {
  const made: string[] = []
  let from = files
  let done = copied(before, from, order)
  while (typeof done === 'string' && image?.content.otherwise) {
    made.push(normalPath(done.replaceAll('*', 'app')))
    from = withMade(from, done)
    done = copied(before, from, order)
  }
  return { done, from, made }
}

const copy: Making = (work, image, { keyword, rest, flags }, { variables }) => {
  const paths = listOf(rest) ?? wordsOf(expanded(rest, variables))
  const [sources, target] = [paths.slice(0, -1), paths.at(-1) ?? '/']
  const { files, image: other } = sourceFiles(work, flags.from)
  const before = filesOf(image)
  const [uid = '0', gid = uid] = flags.chown ? idsOf(before, flags.chown).split(':') : []
  const order = {
    sources,
    target: within(image.content, target),
    owner: { uid: Number(uid), gid: Number(gid) },
    now: work.now,
    ...(flags.chmod && { mode: Number.parseInt(flags.chmod, 8) }),
  }
  const { done, from, made } = copiedFrom(before, files, order, other)
  if (typeof done === 'string') {
    const place = flags.from === undefined ? work.wish.context : '/'
    throw stop(
      `checking on sources under "${place}": copier: stat: "/${done.replace(/^\//, '')}": no such file or directory`,
    )
  }
  const only = copied(noFiles, from, { ...order, now: 0 })
  const depends = idOf(textOfFiles((only as { files: Files }).files))
  const what = done.moved.size === 1 ? 'file' : sources.length === 1 ? 'dir' : 'multi'
  const known = [...(other?.content.executables ?? []), ...made.map((path) => ({ path, program: 'stand-in' }))]
  const programs = known.flatMap(({ path, program }) => {
    const to = done.moved.get(path)
    return to ? [{ path: to, program }] : []
  })
  const executables = [...(image.content.executables ?? []), ...programs]
  return {
    depends,
    by: `/bin/sh -c #(nop) ${keyword} ${what}:${depends} in ${target} `,
    make: () => change(done.files, { ...image.content, executables }, before),
  }
}

const pairsIn = (text: string): readonly (readonly [string, string])[] => {
  const words = wordsOf(text)
  if (words[0] && !words[0].includes('=')) return [[words[0], words.slice(1).join(' ')]]
  return words.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)])
}

const environment: Making = (_work, image, { rest }, { variables }) => {
  const pairs = pairsIn(expanded(rest, variables))
  for (const [name, value] of pairs) variables.set(name, value)
  const kept = (image.content.environment ?? []).filter(([name]) => !pairs.some(([other]) => other === name))
  return only(`ENV ${rest}`, () => ({ ...image.content, environment: [...kept, ...pairs] }))
}

const argument: Making = (work, image, { rest }, { variables, given }) => {
  const [name = '', ...value] = rest.split('=')
  variables.set(name, work.wish.values.get(name) ?? expanded(value.join('='), variables).replace(/^"(.*)"$/, '$1'))
  given.push(name)
  return { ...only(`ARG ${name}`, () => image.content), depends: variables.get(name)! }
}

/** An instruction that affects only the image history. */
const remark: Making = (_work, image, { keyword, rest }) => only(`${keyword} ${rest}`, () => image.content)

/** A Docker-format instruction, which OCI images ignore with a warning. */
const ignored: Making = (work, image, step, scope) => {
  const { keyword, rest } = step
  const what =
    keyword === 'SHELL' ? `, [${(listOf(rest) ?? [rest]).join(' ')}]` : keyword === 'ONBUILD' ? `, ${rest}` : ' and'
  const why = `${keyword} is not supported for OCI image format${what} will be ignored. Must use \`docker\` format`
  say(work, `time="${timestamp(work.now)}" level=warning msg="${why}"\n`, 0, true)
  return remark(work, image, step, scope)
}

const MAKINGS: Readonly<Record<string, Making>> = {
  ADD: copy,
  ARG: argument,
  CMD: setting('command', commandIn),
  COPY: copy,
  ENTRYPOINT: (work, image, step, scope) => {
    const made = setting('entrypoint', commandIn)(work, image, step, scope)
    // A new ENTRYPOINT resets the inherited CMD.
    const { handsOver: _, ...content } = made.make().content
    return { ...made, make: () => ({ content: { ...content, command: [] } }) }
  },
  ENV: environment,
  EXPOSE: setting('exposes', (text) => wordsOf(text).map((word) => Number.parseInt(word, 10))),
  HEALTHCHECK: ignored,
  LABEL: remark,
  MAINTAINER: remark,
  ONBUILD: ignored,
  RUN: run,
  SHELL: ignored,
  STOPSIGNAL: setting('stopSignal', (text) => text),
  USER: setting('user', (text, image) => idsOf(filesOf(image), text) && text),
  VOLUME: setting('volumes', (text, { content }) => [...(content.volumes ?? []), ...(listOf(text) ?? wordsOf(text))]),
  WORKDIR: workdir,
}

function pulled(work: Work, name: string): OwnImage | undefined {
  const fetched = fetchOwn(work.images, name, work.fetching)
  for (const { text, after, isError } of fetched.said) say(work, text, after, isError)
  work.images = fetched.images
  return fetched.image
}

const SCRATCH: OwnImage = { id: '', names: [], createdAt: 0, content: { shell: false, tree: noFiles }, history: [] }

function baseOf(work: Work, { base }: Stage): OwnImage {
  if (base === 'scratch') return SCRATCH
  const known = work.built.get(base) ?? findOwn(work.images, base)
  if (known) return known
  const image = pulled(work, base)
  if (!image) throw stop(`creating build container: unable to copy from source docker://${base}: manifest unknown`)
  return image
}

/** The cache key of an instruction. */
const deedOf = ({ flags, keyword, rest }: Step, depends = ''): string =>
  idOf(keyword, JSON.stringify(flags), rest, depends)

function doStep(work: Work, image: OwnImage, step: Step, scope: Scope, comment: string | undefined): OwnImage {
  const making = MAKINGS[step.keyword]
  if (!making) throw stop(`Build error: Unknown instruction: "${step.keyword}"`)
  const { depends, by, make } = making(work, image, step, scope)
  const deed = deedOf(step, depends)
  const known = work.images.find((one) => one.parent === image.id && one.deed === deed)
  if (known && !work.wish.ignoresCache) {
    say(work, `--> Using cache ${known.id}\n`)
    return known
  }
  const { content, sizeBytes = 0 } = make()
  work.now += STEP_TIME
  const done = { by, at: work.now, sizeBytes, ...(comment && { comment }) }
  const next: OwnImage = {
    id: idOf(image.id, deed, work.now),
    names: [],
    createdAt: work.now,
    content,
    history: [...image.history, done],
    parent: image.id,
    deed,
  }
  work.images = [...work.images, next]
  return next
}

function buildStage(work: Work, stage: Stage, prefix: string, isLast: boolean): void {
  const count = stage.steps.length
  const told = (at: number) => `${prefix}STEP ${at + 1}/${count}: ${stage.steps[at]!.text}\n`
  say(work, told(0), STEP_TIME)
  let image = baseOf(work, stage)
  const scope: Scope = { variables: new Map(image.content.environment), given: [] }
  const comment = work.built.has(stage.base) || !image.names[0] ? undefined : `FROM ${image.names[0]}`
  for (let at = 1; at < count; at++) {
    say(work, told(at), STEP_TIME)
    const step = stage.steps[at]!
    try {
      image = doStep(work, image, step, scope, at === 1 ? comment : undefined)
    } catch (thrown) {
      const { why, code } = thrown as Stopped
      if (why === undefined) throw thrown
      throw why.startsWith('COPY --from') ? thrown : stop(`building at STEP "${step.text}": ${why}`, code)
    }
    if (at < count - 1 || !isLast) say(work, `--> ${shortId(image.id)}\n`)
  }
  work.built.set(stage.name, image)
}

/** The stages that the target depends on. Others are skipped. */
function needed(stages: readonly Stage[], last: Stage): ReadonlySet<Stage> {
  const found = new Set([last])
  for (const stage of found)
    for (const name of [stage.base, ...stage.steps.map(({ flags }) => flags.from)]) {
      const other = stages.find((one, at) => one.name === name || String(at) === name)
      if (other) found.add(other)
    }
  return found
}

function buildAll(work: Work, stages: readonly Stage[]): void {
  const { target, names } = work.wish
  const last = target === undefined ? stages.at(-1)! : stages.find(({ name }) => name === target)
  if (!last) throw stop(`the target "${target}" was not found in the provided Dockerfile`)
  const used = needed(stages, last)
  const prefixes = stages.map((_, at) => (stages.length > 1 ? `[${at + 1}/${stages.length}] ` : ''))
  for (const [at, stage] of stages.entries()) {
    if (!used.has(stage)) continue
    buildStage(work, stage, prefixes[at]!, stage === last)
    if (stage !== last) work.built.set(String(at), work.built.get(stage.name)!)
  }
  const image = work.built.get(last.name)!
  say(work, `${prefixes[stages.indexOf(last)]}COMMIT${names[0] ? ` ${names[0]}` : ''}\n--> ${shortId(image.id)}\n`)
  for (const name of names)
    work.images = named(work.images, work.images.find(({ id }) => id === image.id)!, ownName(name))
  const all = work.images.find(({ id }) => id === image.id)!.names
  say(work, `${all.map((name) => `Successfully tagged ${name}\n`).join('')}${image.id}\n`)
}

export function build(
  images: readonly OwnImage[],
  wish: Wish,
  files: ShellFiles,
  fetching: Fetching,
  { now, draw }: At,
): Outcome {
  const work: Work = { wish, files, fetching, draw, now, images, said: [], built: new Map() }
  const stages = readDockerfile(wish.dockerfile, wish.values)
  try {
    if (typeof stages === 'string') throw stop(stages)
    buildAll(work, stages)
    return { images: work.images, said: work.said, code: 0 }
  } catch (thrown) {
    const { why, code } = thrown as Stopped
    if (why === undefined) throw thrown
    say(work, `Error: ${why}\n`, 0, true)
    return { images: work.images, said: work.said, code }
  }
}
