/** Proves a sample of the causes. `npm run test:course` proves all of them, and drills of higher levels. */
import { proveCauses } from '../../tests/course/drill-proofs.ts'
import { CAUSES } from './causes/index.ts'

proveCauses([CAUSES[0], CAUSES.at(-1)])
