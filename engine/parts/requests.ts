/** What people and their programs ask of the API server, and the cluster's own parts never do. */
import * as requests from '../apiserver/requests.ts'
import { bringPart } from '../std/part.ts'

bringPart('requests', requests)
