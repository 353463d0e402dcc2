/** Loaded on demand by `../loading.ts`: the batch framework and the framework that hoards offers. */
import { BATCH } from '../batch/batch.ts'
import { HOARDER } from '../batch/hoarder.ts'

export const definitions = [BATCH, HOARDER]
