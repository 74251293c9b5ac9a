/** What the Browser tab asks the worker. */
export { sitesOf } from './sites.ts'
export { visit } from './visit.ts'
