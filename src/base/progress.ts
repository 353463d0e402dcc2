/** Long synchronous work calls this now and then, with the number of its parts that are done. */
export type OnProgress = (done: number, total: number) => void
