/** Groups the site's code into few files. By default, the bundler writes one for each combination of importers. */
import { resolve, sep } from 'node:path'

interface ModuleGraph {
  readonly getModuleInfo: (id: string) => { readonly importedIds: readonly string[] } | null
}

interface ChunkGroup {
  readonly name: (id: string, graph: ModuleGraph) => string | null
  readonly priority: number
}

/** The entries and all that they import statically. */
function closureOf(entries: readonly string[], graph: ModuleGraph): ReadonlySet<string> {
  const found = new Set(entries)
  for (const id of found) for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) found.add(imported)
  return found
}

/** One file with everything that the entries import, except what a group of higher priority has taken. */
function group(name: string, priority: number, paths: readonly string[]): ChunkGroup {
  const entries = paths.map((path) => resolve(path).split(sep).join('/'))
  let members: ReadonlySet<string> | undefined
  return {
    priority,
    name(id, graph) {
      members ??= closureOf(entries, graph)
      return members.has(id) ? name : null
    },
  }
}

/** `engine` draws the first frame, and `terminal` answers the first command. Some scenes need the others. */
export const WORKER_CHUNKS: readonly ChunkGroup[] = [
  group('engine', 9, ['lessons/site/worker/serve.ts']),
  group('terminal', 8, ['lessons/site/worker/lazy/queries.ts', 'engine/parts/terminal.ts']),
  // A lesson may open with the map, which shares a few modules with the large groups below and must not load them.
  group('map-objects', 7, ['lessons/site/map/worker/objects.ts']),
  group('uncommon', 6, ['lessons/site/worker/lazy/uncommon.ts']),
  group('network', 5, ['engine/parts/network.ts']),
  group('programs', 4, ['engine/parts/programs.ts']),
  group('control-plane', 3, ['engine/parts/control-plane.ts']),
  group(
    'pictures',
    2,
    ['replay', 'series', 'workloads', 'option-values'].map((name) => `lessons/site/pictures/${name}.ts`),
  ),
  group('figures', 1, ['lessons/site/figures/serve.ts']),
]

export const PAGE_CHUNKS: readonly ChunkGroup[] = [
  group('stage', 3, [
    'lessons/site/components/Stage.tsx',
    'lessons/site/components/LessonExercise.tsx',
    'lessons/site/page/line-editor.ts',
    'lessons/site/page/last-lesson.ts',
    'lessons/site/page/large-paste.ts',
    'lessons/site/page/table-row.ts',
    'lessons/site/page/keys.ts',
    'lessons/site/page/type-ahead.ts',
    'lessons/site/page/early-lesson.ts',
    'lessons/site/components/CommandText.tsx',
    'lessons/site/components/KindIcon.tsx',
    'lessons/site/components/paths.ts',
    'lessons/site/components/object-names.ts',
    'lessons/site/page/backend-text.ts',
    'lessons/site/pictures/ControllerBox.tsx',
    'lessons/site/workload-tones.ts',
    'lessons/site/worker/read-json.ts',
    'engine/grading/exit-comment.ts',
    'engine/std/duration.ts',
    'engine/std/lists.ts',
  ]),
  group('figure', 2, ['lessons/site/figures/view/LiveFigure.tsx', 'lessons/site/pictures/DiagramText.tsx']),
  group('pictures', 1, [
    'lessons/site/pictures/PicturesPane.tsx',
    'lessons/site/pictures/Stepper.tsx',
    'lessons/site/pictures/chart.tsx',
    'lessons/site/pictures/option-values.ts',
  ]),
  group('map', 0, ['lessons/site/map/ClusterMap.tsx']),
]
