import { wordsFor } from '#content/locales/allLanguages.ts'
import { describe, expect, it } from 'vitest'
import { F, glog, marathon, report, T } from '../model/logs.fixture.ts'
import { buildLogCaption, logChapters } from './cases.ts'

const say = wordsFor('en', 'logs').t

function answerTo(...files: readonly string[][]): string {
  const found = report(...files)
  const captions = logChapters(say, found).map(({ cases }) => buildLogCaption(say, found, cases[0]))
  return captions.flatMap(({ sentences }) => sentences).join(' ')
}

describe('an error of Docker’s own command', () => {
  const RUN = glog('docker', 'Running docker -H unix:///d.sock run --name mesos-c1 shop:9')
  const SEE = "See 'docker run --help'."
  const RUN_HELP = "Run 'docker run --help' for more information"
  const REASON = "docker: poorly formatted environment: variable 'log level' has white spaces."

  it.each([
    [REASON, SEE],
    ['docker: invalid reference format: repository name must be lowercase.', SEE],
    ['docker: invalid reference format', '', RUN_HELP],
    ['unknown flag: --gpu', '', 'Usage:  docker run [OPTIONS] IMAGE [COMMAND] [ARG...]', '', RUN_HELP],
    ['/usr/bin/docker-current: invalid publish opts format.', "See '/usr/bin/docker-current run --help'."],
  ])('is quoted: %s', (reason, ...rest) => {
    const log = [RUN, reason, ...rest]
    expect(report(log).cause).toBe('container-start-failed')
    expect(answerTo(log)).toContain(`line 2: “${reason}”`)
  })

  it('is quoted beside the exit code 125 of another log', () => {
    const exit = [marathon(`Received status update for task ${T}: TASK_FAILED (Container exited with status 125)`)]
    expect(answerTo(exit, [RUN, REASON, SEE])).toContain(REASON)
    expect(answerTo([RUN, REASON, SEE], exit)).toContain(REASON)
  })

  it('leaves a failed pull its own cause', () => {
    const { findings } = report([RUN, 'docker: Error response from daemon: manifest for shop:9 not found.', SEE])
    expect(findings.map(({ cause }) => cause)).toEqual(['image-pull-failed'])
  })
})

describe('a program that the agent lacks', () => {
  const abort = (doing: string, program: string): string[] => [
    glog(
      'slave',
      `Container 'c1' for executor '${T}' of framework ${F} failed to start: ${doing}: ABORT: (subprocess.hpp:1): Failed to os::execvpe on path '${program}': No such file or directory`,
    ),
    '*** Aborted at 1700000000 (unix time) try "date -d @1700000000" if you are using GNU date ***',
    ...Array.from({ length: 8 }, (_, k) => `    @     0x7f0000000${k}00 (unknown)`),
  ]

  it('is curl, and no Docker daemon is involved', () => {
    const answer = answerTo(abort("Failed to perform 'curl'", 'curl'))
    expect(answer).toContain("Failed to os::execvpe on path 'curl': No such file or directory”")
    expect(answer).toContain('The agent has no curl program')
    expect(answer).not.toContain('daemon')
  })

  it('is another one', () => {
    expect(answerTo(abort('Failed to extract a layer', 'tar'))).toContain('cannot find the program that the line names')
  })
})
