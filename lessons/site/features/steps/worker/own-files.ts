/**
 * Carries the reader's files over to the cluster that a catch-up has started.
 *
 * The reader's own files in the home directory stay. Changed files of the lesson, and the reader's files in the
 * lesson's folders or in `/tmp`, move to a numbered folder in `my-versions`. Files on nodes and in containers, and the
 * settings of tools, remain with the previous cluster.
 */
import type { History } from '#engine/cluster/history.ts'
import type { ImportedFile } from '#engine/cluster/terminal/imported-file-type.ts'
import { HOME } from '#engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '#engine/cluster/world.ts'
import type { FileNode } from '#engine/images/file-tree.ts'
import { getSorted, sortedEntries } from '#engine/std/sorted.ts'
import { TERMINAL } from '../../../session/worker/session.ts'
import { type LessonStep, OWN_VERSIONS } from '../model.ts'

/** What tools such as kubectl and Helm write here is about the previous cluster. */
const TOOL_STATE = /^\.(kube|cache|config|local)\//

function asImported(path: string, { kind, text, size, mode }: FileNode): ImportedFile {
  if (kind === 'link') return { path, link: text }
  return { path, ...(size === undefined ? { text } : { size }), ...((mode & 0o100) !== 0 && { isExecutable: true }) }
}

const writtenPaths = ({ actions }: History): readonly string[] =>
  actions.flatMap(({ fact }) => {
    if (fact.type === 'files/imported') return fact.files.map(({ path }) => `${HOME}/${path}`)
    return fact.type === 'file/saved' ? [fact.path] : []
  })

export const nodeAt = (world: World, path: string): FileNode | undefined =>
  getSorted(terminalOf(world, TERMINAL).files, path)

/** Each catch-up gets a folder of its own, so that it replaces nothing that an earlier one has kept. */
export function freeFolder(world: World): string {
  let number = 1
  while (nodeAt(world, `${HOME}/${OWN_VERSIONS}/${number}`)) number++
  return `${OWN_VERSIONS}/${number}`
}

/**
 * The files of `from` whose text is neither in the essay nor in `lessonWorlds`. A file that the lesson never names stays in its place.
 * Any other could change what a step does, so it moves aside.
 */
export function ownFilesOf(
  from: History,
  lessonWorlds: readonly World[],
  steps: readonly LessonStep[],
): readonly ImportedFile[] {
  const texts = steps.map((step) => (step.type === 'command' ? step.command : step.type === 'file' ? step.name : ''))
  const named = new Set(texts.join(' ').split(/[^\w.-]+/))
  const written = new Set(writtenPaths(from))
  const aside = freeFolder(from.world)
  const { files } = terminalOf(from.world, TERMINAL)
  const entries = [HOME, '/tmp'].flatMap((folder) => sortedEntries(files, `${folder}/`, `${folder}0`))
  return entries.flatMap(([path, node]) => {
    const isInHome = path.startsWith(HOME)
    const name = path.slice(isInHome ? HOME.length + 1 : 1)
    const versions = lessonWorlds.flatMap((world) => nodeAt(world, path) ?? [])
    if (node.kind === 'directory' || versions.some(({ text }) => text === node.text)) return []
    if (steps.some((step) => step.type === 'file' && step.name === name && step.text === node.text)) return []
    if (TOOL_STATE.test(name) && !written.has(path)) return []
    const stays = isInHome && versions.length === 0 && !named.has(name.split('/')[0]!)
    return asImported(stays ? name : `${aside}/${name}`, node)
  })
}

/** The files that earlier catch-ups have put aside. */
export function keptVersionsIn(world: World): readonly ImportedFile[] {
  const folder = `${HOME}/${OWN_VERSIONS}`
  return sortedEntries(terminalOf(world, TERMINAL).files, `${folder}/`, `${folder}0`).flatMap(([path, node]) =>
    node.kind === 'directory' ? [] : asImported(path.slice(HOME.length + 1), node),
  )
}
