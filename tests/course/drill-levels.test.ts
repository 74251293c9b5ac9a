import { proveHigherLevels } from './drill-proofs.ts'

proveHigherLevels()
