/** The batch frameworks. */
import { BATCH } from '../batch/batch.ts'
import { HOARDER } from '../batch/hoarder.ts'

export const definitions = [BATCH, HOARDER]
