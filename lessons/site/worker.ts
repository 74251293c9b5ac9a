/**
 * The entry point of all workers, because the bundler gives each entry point its own copy of the engine. It imports no
 * code statically, so the engine and the parts that a cluster needs are downloaded together.
 */
import type { WorkerCommand } from './session/messages.ts'

const PARTS = import.meta.glob(['../../engine/parts/*.ts', '!**/index.ts', './session/worker/lazy/uncommon.ts'])

/** A failure is reported later, by the work that needs the part. */
const preload = (parts: readonly string[]): Promise<unknown> =>
  Promise.allSettled(
    Object.entries(PARTS)
      .filter(([path]) => parts.some((name) => path.endsWith(`/${name}.ts`)))
      .map(([, load]) => load()),
  )

function serveStage(): void {
  const stage = import('./session/worker/service.ts')
  stage.then(({ startClock }) => startClock(), reportError)
  // Every scene and every command needs it. The first frame of a built-in cluster does not wait for it.
  void preload(['terminal'])
  let ready = stage
  addEventListener('message', ({ data }: MessageEvent<WorkerCommand>) => {
    // A scene is built again from its start after each part that it finds missing.
    if ('origin' in data) ready = Promise.all([ready, preload(data.origin.parts ?? [])]).then(() => stage)
    void ready.then(({ handleStageCommand }) => handleStageCommand(data))
  })
}

function serveFiles(): void {
  addEventListener('message', ({ data }) =>
    import('./features/files/service.ts').then(({ readChosen }) => postMessage(readChosen(data))).catch(reportError),
  )
}

function serveSearch(): void {
  const search = import('./features/search/service.ts')
  addEventListener('message', ({ data }) =>
    search.then(({ handleSearchRequest }) => handleSearchRequest(data)).catch(reportError),
  )
}

function servePlayer(): void {
  addEventListener('message', ({ data }) =>
    import('./features/player/service.ts')
      .then(({ handlePlayerRequest }) => handlePlayerRequest(data))
      .catch(reportError),
  )
}

function serveFigures(): void {
  const figures = import('./features/figures/service.ts')
  figures.catch(reportError)
  addEventListener('message', async ({ data }) => (await figures).handleFigureRequest(data))
}

function serveProject(): void {
  addEventListener('message', ({ data }) =>
    import('./features/project/service.ts')
      .then(({ handleTrialsRequest }) => handleTrialsRequest(data))
      .catch(reportError),
  )
}

function serveDrills(): void {
  addEventListener('message', ({ data }) =>
    import('./features/drills/service.ts')
      .then(({ describeDrill }) => postMessage({ view: describeDrill(data) }))
      .catch(reportError),
  )
}

function serveGrader(): void {
  addEventListener('message', ({ data: job }) =>
    import('./features/tasks/service.ts')
      .then(({ runCheckJob }) => postMessage({ job, results: runCheckJob(job) }))
      .catch(reportError),
  )
}

if (self.name === 'files') serveFiles()
else if (self.name === 'search') serveSearch()
else if (self.name === 'player') servePlayer()
else if (self.name === 'project') serveProject()
else if (self.name === 'drills') serveDrills()
else if (self.name === 'figures') serveFigures()
else if (self.name === 'grader') serveGrader()
else serveStage()
