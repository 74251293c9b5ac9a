export { portRangeOf } from '../../conditions/allowed/peers.ts'
