/** Processor time of reading logs, against splitting the same text into lines and matching one pattern. */
import { type BenchRow, processorMs, rowMaker } from '#cli/bench.ts'
import { readLogs } from '#features/logs/model/readLogs.ts'

const MB = 1024 * 1024
const APPROXIMATE_PREFIX_BYTES = 50
/** A worst case for the reader, when repeated without a line break. */
const PHRASE = 'Handling status update '
const FRAMEWORK = '7d0e2c1a-93b4-4f55-8a1e-5b6c7d8e9f00-0001'

/** A master's log in which one line in three tells of an offer or a task. */
function logOf(megabytes: number): Buffer {
  const lines: string[] = []
  for (let [k, size] = [0, 0]; size < megabytes * MB; k += 1) {
    const task = `web.${k.toString(16).padStart(8, '0')}-1111-2222-3333-444455556666`
    const status = `TASK_RUNNING (Status UUID: 0a1b2c3d-1111-2222-3333-444455556666) for task ${task} of framework ${FRAMEWORK}`
    const poll = `HTTP GET for /master/state from 10.0.0.9:40022 with User-Agent='${'monitor/1.0 '.repeat(10)}'`
    const offer = [
      `Sending offers [ O${k} ] to framework ${FRAMEWORK} (marathon)`,
      `Processing DECLINE call for offers: [ O${k} ] for framework ${FRAMEWORK}`,
    ]
    const messages = [
      `Launching task ${task} of framework ${FRAMEWORK} (marathon) on agent S1`,
      `Status update ${status} from agent S1`,
      `Forwarding status update ${status}`,
      ...Array.from({ length: 6 }, () => offer).flat(),
      ...Array.from({ length: 30 }, () => poll),
    ]
    for (const message of messages) size += message.length + APPROXIMATE_PREFIX_BYTES
    lines.push(...messages.map((message) => `I0101 10:00:00.000000  4711 master.cpp:1000] ${message}\n`))
  }
  return Buffer.from(lines.join(''))
}

export async function benchLogs(): Promise<readonly BenchRow[]> {
  const fastestOfThreeMs = async (work: () => unknown): Promise<number> => {
    let fastestMs = Infinity
    for (let k = 0; k < 3; k += 1) {
      const started = processorMs()
      await work()
      fastestMs = Math.min(fastestMs, processorMs() - started)
    }
    return fastestMs
  }
  const read = (log: Buffer) => () =>
    readLogs([{ name: 'log', size: log.length, isInside: false, bytes: async (from, to) => log.subarray(from, to) }])
  const [large, small] = [logOf(64), logOf(16)]
  const splitLines = () => large.toString().split('\n')
  const baselineMs = await fastestOfThreeMs(() =>
    splitLines().filter((line) => /TASK_[A-Z]+ .* for task (\S+)/.test(line)),
  )
  const [largeMs, smallMs] = [await fastestOfThreeMs(read(large)), await fastestOfThreeMs(read(small))]
  const row = rowMaker('logs')
  return [
    row('64 MB: reading, processor time', 'ms', largeMs),
    row('64 MB: splitting and one pattern, processor time', 'ms', baselineMs),
    row('64 MB: ratio to splitting and one pattern', '×', largeMs / baselineMs),
    row('64 MB: ratio to 16 MB', '×', largeMs / smallMs),
    row(
      'one line of 10 MB, processor time',
      'ms',
      await fastestOfThreeMs(read(Buffer.from(PHRASE.repeat((10 * MB) / PHRASE.length)))),
    ),
  ]
}
