/**
 * The notes of `kubefold shell` and the playground, which say when a result comes from a gap in kubefold and not from
 * Kubernetes. They only read the world, so they never reach a pipe, a file, an exit code or a stored session. The course
 * and drills have none, because there a missing add-on can be the cause that the learner has to find.
 *
 * Notes go to standard error. The library prints none. It is only a guess that a missing host or program would exist in
 * reality, so a note can also appear for a mistyped name.
 */
import { storeOf, type World } from '#engine/cluster/world.ts'
import { type Bilingual, bilingual } from '#engine/std/bilingual.ts'
import { distinctBy } from '#engine/std/lists.ts'
import { getSorted } from '#engine/std/sorted.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import { commandNotes } from './command-notes.ts'
import { type CommandReader, commandReader } from './command-reader.ts'
import { condenseStandInNotes, imageNotes, isStandInNote } from './image-notes.ts'
import { objectNotes } from './object-notes.ts'

/** Returns a terminal's new notes, as complete lines. Each appears once in a session, unless it explains a failure. */
export type NoteReader = (world: World, terminalName: string) => string

/** Between commands, the objects and logs are searched at most this often. */
const SEARCH_INTERVAL: Millis = seconds(1)

const clusterNotes = (world: World): readonly Bilingual[] => [...imageNotes(world), ...objectNotes(world)]

const distinct = (notes: readonly Bilingual[]): readonly Bilingual[] => distinctBy(notes, ({ en }) => en)

const LABEL = bilingual('Note: ', '说明：')

/** Creates the reader for one session. The notes that apply to the `initial` world already count as shown. */
export function noteReader(initial: World, language: keyof Bilingual = 'en'): NoteReader {
  const shown = new Map(clusterNotes(initial).map((note) => [note.en, note]))
  const isNew = (note: Bilingual): boolean => !shown.has(note.en)
  const readers = new Map<string, CommandReader>()
  let searched = initial

  function newClusterNotes(world: World, isAfterCommand: boolean): readonly Bilingual[] {
    const isDue = isAfterCommand || world.now >= searched.now + SEARCH_INTERVAL
    if (!isDue || storeOf(world).revision === storeOf(searched).revision) return []
    searched = world
    const notes = distinct(clusterNotes(world)).filter(isNew)
    const isExplained = [...shown.values()].some(isStandInNote)
    for (const note of notes) shown.set(note.en, note)
    return condenseStandInNotes(notes, isExplained, world)
  }

  return (world, name) => {
    const terminal = getSorted(world.terminals, name)
    if (!terminal || terminal.pending) return ''
    if (!readers.has(name)) readers.set(name, commandReader(getSorted(initial.terminals, name)))
    const commands = readers.get(name)!(terminal, world.now)
    const aboutCommands = commands.flatMap((command) =>
      commandNotes(command, world).filter((note) => command.hasFailed || command.isNested || isNew(note)),
    )
    const notes = distinct([...aboutCommands, ...newClusterNotes(world, commands.length > 0)])
    for (const note of notes) shown.set(note.en, note)
    return notes.map((note) => `${LABEL[language]}${note[language]}\n`).join('')
  }
}
