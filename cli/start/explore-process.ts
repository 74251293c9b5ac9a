/** Becomes dist/cli/explore-process.js, which the library loads for `exploreProcess`. */
import { importBundle } from './bundle.ts'

export const { exploreProcess } = await (await importBundle()).processSearch()
