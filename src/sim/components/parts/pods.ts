/** Loaded on demand by `../loading.ts`: replaces the core's Marathon with one that supports pods. */
import { marathonWith } from '../marathon/marathon.ts'
import { POD_CODE } from '../marathon/podCode.ts'

export const definitions = [marathonWith(POD_CODE)]
