/** kubeadm, which makes clusters of machines. Needed when somebody runs it. */
import * as kubeadm from '../node/kubeadm/kubeadm.ts'
import { bringPart } from '../std/part.ts'

bringPart('kubeadm', kubeadm)
