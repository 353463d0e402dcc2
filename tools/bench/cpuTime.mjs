// Processor time of a page's main thread. Unlike elapsed time, it does not grow while other processes have the cores.

/** Runs `work`, and returns its result and the ms that the main thread was busy. */
export async function withCpuTime(page, work) {
  const client = await page.context().newCDPSession(page)
  await client.send('Performance.enable', { timeDomain: 'threadTicks' })
  const busySeconds = async () =>
    (await client.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value
  const before = await busySeconds()
  const result = await work()
  const cpuMs = ((await busySeconds()) - before) * 1000
  await client.detach()
  return { result, cpuMs }
}

/** The ms of the longest main-thread task during `work`. The page is frozen for at least that long. */
export async function longestTask(page, work) {
  const browser = page.context().browser()
  await browser.startTracing(page, { categories: ['toplevel', '__metadata'] })
  await work()
  const { traceEvents } = JSON.parse(String(await browser.stopTracing()))
  const threadOf = ({ pid, tid }) => `${pid} ${tid}`
  const mainThreads = new Set(traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(threadOf))
  const tasks = traceEvents.filter((event) => event.tdur !== undefined && mainThreads.has(threadOf(event)))
  if (tasks.length === 0) throw new Error('the trace has no main-thread task')
  return tasks.reduce((longest, { tdur }) => Math.max(longest, tdur), 0) / 1000
}
