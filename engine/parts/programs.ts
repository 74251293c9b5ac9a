/**
 * Container programs other than a plain web server: shells, databases and test images. Loaded when the first one starts.
 * Also the work of the controllers that go with such programs: those of Jobs, autoscalers, Gateways and volume snapshots.
 * The preset `laptop` is here too, because its add-ons are such programs.
 */

import * as laptop from '../cluster/presets/laptop.ts'
import * as schedules from '../controllers/cronjob/next-time.ts'
import * as cronJobs from '../controllers/cronjob/reconcile.ts'
import * as snapshots from '../controllers/csi/snapshots/reconcile.ts'
import * as gateways from '../controllers/gateway/reconcile.ts'
import * as ingressWarnings from '../controllers/ingress/warnings.ts'
import * as jobs from '../controllers/job/reconcile.ts'
import * as autoscalers from '../controllers/podautoscaler/reconcile.ts'
import * as images from '../images/registry/extended-images.ts'
import * as jobStatusValidation from '../kinds/batch/job/validate-status.ts'
import * as coredns from '../node/dns/coredns-process.ts'
import * as evictionManager from '../node/kubelet/eviction/manager.ts'
import * as programs from '../node/programs/programs.ts'
import { registerLazyPart } from '../std/part.ts'

registerLazyPart('programs', () => [
  images,
  laptop,
  coredns,
  ingressWarnings,
  programs,
  evictionManager,
  jobs,
  cronJobs,
  schedules,
  autoscalers,
  gateways,
  snapshots,
  jobStatusValidation,
])
