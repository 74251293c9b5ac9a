/** What few pods ask of their kubelet: hooks, probes by command, another size while they run, claims, pull secrets. */
import * as pods from '../node/kubelet/seldom.ts'
import { bringPart } from '../std/part.ts'

bringPart('pods', pods)
