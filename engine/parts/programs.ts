/** What containers run beside a plain web server: a shell, databases, test images. Needed when the first of them starts. */
import * as images from '../images/registry/extended-images.ts'
import * as programs from '../node/programs/programs.ts'
import { bringPart } from '../std/part.ts'

bringPart('programs', { ...images, ...programs })
