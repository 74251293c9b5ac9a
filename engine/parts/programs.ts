/** What containers run beside a plain web server: a shell, databases, test images. Needed when the first of them starts. */
import * as images from '../images/registry/seldom.ts'
import * as seldom from '../node/programs/seldom.ts'
import { bringPart } from '../std/part.ts'

bringPart('programs', { ...images, ...seldom })
