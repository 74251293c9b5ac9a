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
  // The worker's entry point imports these. Inside `engine`, they would delay the download of all parts.
  group('calls', 12, ['lessons/site/platform/worker-server.ts', 'lessons/site/platform/failures.ts']),
  group('engine', 11, ['lessons/site/session/worker/service.ts']),
  group('terminal', 10, [
    'lessons/site/session/worker/lazy/scenes.ts',
    'lessons/site/features/terminal/queries.ts',
    'lessons/site/features/inspector/queries.ts',
    'engine/parts/terminal.ts',
  ]),
  // A lesson may open with the map, which shares a few modules with the large groups below and must not load them.
  group('map-objects', 9, ['lessons/site/features/map/queries.ts']),
  // The map and the figures both tell who acts, once the reader has done something.
  group('acts', 8, ['lessons/site/features/map/act-queries.ts']),
  group('stored-states', 7, ['lessons/site/session/worker/stored-states.ts']),
  group('uncommon', 6, ['lessons/site/session/worker/lazy/uncommon.ts']),
  group('network', 5, ['engine/parts/network.ts']),
  group('programs', 4, ['engine/parts/programs.ts']),
  group('control-plane', 3, ['engine/parts/control-plane.ts']),
  group(
    'pictures',
    2,
    ['replay', 'series', 'workloads', 'option-values'].map((name) => `lessons/site/features/pictures/${name}.ts`),
  ),
  group('figures', 1, ['lessons/site/features/figures/service.ts']),
]

export const PAGE_CHUNKS: readonly ChunkGroup[] = [
  group('stage', 3, [
    'lessons/site/workspace/Workspace.tsx',
    'lessons/site/features/exercise/LessonExercise.tsx',
    'lessons/shared/drawing/drawing.ts',
    'lessons/site/ui/keyboard/line-editor.ts',
    'lessons/site/features/progress/last-lesson.ts',
    'lessons/site/features/progress/path.ts',
    'lessons/site/features/terminal/large-paste.ts',
    'lessons/site/session/table-row.ts',
    'lessons/site/ui/keyboard/keys.ts',
    'lessons/site/features/terminal/type-ahead.ts',
    'lessons/site/session/early-lesson.ts',
    'lessons/site/ui/CommandText.tsx',
    'lessons/site/ui/cluster/KindIcon.tsx',
    'lessons/site/ui/cluster/StatusIcon.tsx',
    'lessons/site/features/practice/storage-key.ts',
    'lessons/site/platform/paths.ts',
    'lessons/site/ui/cluster/object-names.ts',
    'lessons/site/ui/cluster/backend-text.ts',
    'lessons/site/features/pictures/ControllerBox.tsx',
    'lessons/site/ui/cluster/workload-tones.ts',
    'lessons/site/platform/read-json.ts',
    'lessons/site/screens/layout/lazy-search.ts',
    'engine/grading/exit-comment.ts',
    'engine/std/duration.ts',
    'engine/std/lists.ts',
  ]),
  group('figure', 2, [
    'lessons/site/features/figures/view/LiveFigure.tsx',
    'lessons/site/features/figures/diagrams/DiagramText.tsx',
  ]),
  group('pictures', 1, [
    'lessons/site/features/pictures/PicturesPane.tsx',
    'lessons/site/features/pictures/Stepper.tsx',
    'lessons/site/features/pictures/chart.tsx',
    'lessons/site/features/pictures/option-values.ts',
  ]),
  group('map', 0, ['lessons/site/features/map/ClusterMap.tsx']),
]
