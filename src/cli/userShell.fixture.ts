/** Starts command lines as a user's shell does. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'

/** The environment of a user's shell: without the variables of the npm process that started this test. */
export function clean(): NodeJS.ProcessEnv {
  const own = Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$|^VITEST|^NODE_ENV$/.test(name))
  // A stopped server saves its session, which must not land in the developer's home folder.
  return { ...Object.fromEntries(own), XDG_STATE_HOME: path.resolve(import.meta.dirname, '../../test-results/state') }
}

/** Starts a server in a POSIX shell, calls `visit` with the printed address, and stops the server with its children. */
export async function whileServing(line: string, cwd: string, visit: (url: URL) => Promise<void>): Promise<void> {
  const server = spawn(line, { cwd, env: clean(), shell: true, detached: true })
  const closed = once(server, 'close')
  let output = ''
  const address = await new Promise<string>((resolve, reject) => {
    server.stderr.on('data', (text) => (output += String(text)))
    server.stdout.on('data', (text) => {
      output += String(text)
      const found = /http:\/\/localhost:\d+\//.exec(stripVTControlCharacters(output))
      if (found) resolve(found[0])
    })
    server.once('close', () => reject(new Error(`${line} printed no address:\n${output}`)))
  })
  try {
    await visit(new URL(address))
  } finally {
    if (server.pid !== undefined && server.exitCode === null) process.kill(-server.pid)
    await closed
  }
}
