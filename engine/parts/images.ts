/** What registries hold beside nginx and the cluster's own images, and why an image cannot be had. */
import * as images from '../images/registry/seldom.ts'
import { bringPart } from '../std/part.ts'

bringPart('images', images)
