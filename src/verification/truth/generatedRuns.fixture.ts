/** The scenario that each seed has last generated in this test file. The report of a failure includes it. */
export const generatedRuns = new Map<number, unknown>()
