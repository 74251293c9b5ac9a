/** Pods that kubelets take from files. Needed where a machine has such files. */
import * as staticPods from '../node/kubelet/static-pods.ts'
import { bringPart } from '../std/part.ts'

bringPart('static-pods', staticPods)
