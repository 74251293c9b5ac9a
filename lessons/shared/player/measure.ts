export { isWithin, type Measure, measureOf } from '#engine/check/model/run-measure.ts'
