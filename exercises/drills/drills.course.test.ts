/** Proves a sample of the causes. `npm run test:course` proves all of them, and drills of higher levels. */
import { proveCauses } from '../../tests/course/drill-proofs.ts'
import { CAUSES } from './causes/index.ts'

proveCauses([CAUSES.find(({ id }) => id === 'workloads/image-tag-typo'), CAUSES.at(-1)])
