/** Keeps two servers from writing the same state file: `FILE.lock` holds the process id of the one that does. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { err, ok, type Result } from '#base/result.ts'

/** A process that was just killed may need a moment to end. */
const ATTEMPTS = 10
const PAUSE_MS = 100

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}

function isRunning(pid: number): boolean {
  if (!(pid > 0) || pid === process.pid) return false
  try {
    process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
  // In a container without an init process, a killed server stays a zombie.
  return !/\) [ZX] /.test(textOf(`/proc/${pid}/stat`))
}

/** Takes a lock. Returns a function that releases it, or the id of the process that has it. */
export async function takeLock(file: string): Promise<Result<() => void, { readonly ownerPid: number }>> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      writeFileSync(file, `${process.pid}\n`, { flag: 'wx' })
      return ok(() => rmSync(file, { force: true }))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    }
    const ownerPid = Number(textOf(file))
    if (!isRunning(ownerPid)) rmSync(file, { force: true })
    else if (attempt >= ATTEMPTS) return err({ ownerPid })
    else await new Promise((resolve) => void setTimeout(resolve, PAUSE_MS))
  }
}
