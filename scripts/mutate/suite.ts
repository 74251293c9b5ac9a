/** Collected tests and their hooks, and the order in which they run. It is Vitest's default order. */

export type Hook = () => unknown

/** A test file or a `describe` block. */
export interface Suite {
  readonly beforeAll: Hook[]
  readonly afterAll: Hook[]
  readonly beforeEach: Hook[]
  readonly afterEach: Hook[]
}

export interface Test {
  readonly file: string
  readonly title: string
  readonly body: Hook
  /** The suites that contain the test, from the file inwards. */
  readonly suites: readonly Suite[]
}

export const newSuite = (): Suite => ({ beforeAll: [], afterAll: [], beforeEach: [], afterEach: [] })

/** The test that runs now, or ran last. */
export const running = { file: '', onFinished: [] as Hook[], afterEach: [] as Hook[] }

/** Runs hooks, and collects the functions that they return to undo their work. */
async function setUp(hooks: readonly Hook[], cleanups: Hook[]): Promise<void> {
  for (const hook of hooks) {
    const cleanup = await hook()
    if (typeof cleanup === 'function') cleanups.push(cleanup as Hook)
  }
}

async function tearDown(hooks: readonly Hook[]): Promise<void> {
  for (const hook of hooks.toReversed()) await hook()
}

export const enterSuite = (suite: Suite): Promise<void> => setUp(suite.beforeAll, suite.afterAll)

export const leaveSuite = (suite: Suite): Promise<void> => tearDown(suite.afterAll)

/** Runs the hooks that follow the running test, unless they have run. A test that never ends does not get to them itself. */
export const finishTest = ({ onFinished, afterEach } = running): Promise<void> =>
  tearDown([...onFinished.splice(0), ...afterEach.splice(0)])

/** Runs a test between its `beforeEach` and `afterEach` hooks. The caller has entered its suites. */
export async function runTest({ file, body, suites }: Test): Promise<void> {
  const onFinished: Hook[] = []
  const run = { file, onFinished, afterEach: suites.flatMap((suite) => suite.afterEach) }
  Object.assign(running, run)
  try {
    for (const suite of suites) await setUp(suite.beforeEach, onFinished)
    await body()
  } finally {
    await finishTest(run)
  }
}

/** Runs a test as if it were the only one in its file. */
export async function runAlone(test: Test): Promise<void> {
  try {
    for (const suite of test.suites) await enterSuite(suite)
    await runTest(test)
  } finally {
    for (const suite of test.suites.toReversed()) await leaveSuite(suite)
  }
}
