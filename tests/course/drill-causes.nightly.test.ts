import { CAUSES } from '../../exercises/drills/causes/index.ts'
import { proveCauses } from './drill-proofs.ts'

proveCauses(CAUSES)
