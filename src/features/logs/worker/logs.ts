/** The worker that reads logs, so that a large file does not block the page. It answers one request. */
import { readLogs } from '#features/logs/model/readLogs.ts'
import type { LogAnswer, LogFileRef } from '#features/logs/model/request.ts'

const answer = (message: LogAnswer): void => postMessage(message)

onmessage = ({ data }: MessageEvent<readonly LogFileRef[]>) => {
  const inputs = data.map(({ name, isInside, blob }) => {
    if (blob instanceof ArrayBuffer) {
      const bytes = async (from: number, to: number) => new Uint8Array(blob.slice(from, to))
      return { name, isInside, size: blob.byteLength, bytes }
    }
    const file = blob as Blob
    const bytes = async (from: number, to: number) => new Uint8Array(await file.slice(from, to).arrayBuffer())
    return { name, isInside, size: file.size, bytes }
  })
  readLogs(inputs, (part) => answer({ state: 'reading', part })).then(
    (read) => answer({ state: 'read', read }),
    (error: unknown) => answer({ state: 'failed', why: error instanceof Error ? error.message : String(error) }),
  )
}
