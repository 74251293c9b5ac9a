/** The code of the worker that runs the Checks of an exercise (deferred-checks.ts). */
import '#engine/parts/index.ts'

export { runCheckJob } from '#engine/grading/check-exercises.ts'
