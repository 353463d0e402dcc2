import { wordsFor } from '#content/locales/allLanguages.ts'
import { F, glog, marathon, MASTER_LOG, report, status, T } from '#features/logs/model/logs.fixture.ts'
import { describe, expect, it } from 'vitest'
import { buildLogCaption, logChapters, mainChapter, timeInSeconds } from './cases.ts'
import { logSideNotes } from './summary.ts'

const say = wordsFor('en', 'logs').t

function captionOf(...files: (string | readonly string[])[]): string {
  const found = report(...files)
  const { headline, sentences } = buildLogCaption(say, found, mainChapter(logChapters(say, found))!.cases[0])
  return [headline, ...sentences].join(' ')
}

describe('a lost agent', () => {
  const master = [
    MASTER_LOG[2],
    glog('master', `Framework ${F} (marathon) at scheduler-1@192.0.2.1:1 disconnected`, '12:10:00'),
    glog('master', `Framework ${F} (marathon) at scheduler-1@192.0.2.1:1 failed over`, '12:11:00'),
    glog('master', `Sending status update ${status('LOST')} 'Slave node-1 removed'`, '12:30:00'),
  ]
  const agent = (task: string) => glog('slave', `Handling status update ${status('RUNNING').replace(T, task)}`)

  it('has the time of the loss, and is listed after an earlier failure', () => {
    const earlier = glog('master', 'Failed to write: No space left on device', '12:20:00')
    const chapters = logChapters(say, report(master.toSpliced(3, 0, earlier)))
    expect(chapters.map(({ cases }) => timeInSeconds(cases[0].line))).toEqual(['12:20:00', '12:30:00'])
  })

  it('points to the agent’s lines if they are loaded', () => {
    expect(captionOf(master)).toMatch(/Look next at the agent’s log\.$/)
    expect(captionOf(master, agent('other'), agent(T))).toMatch(/the agent’s lines around 12:30:00 in 2\.log\.$/)
    expect(captionOf(master, agent('other'), agent('third'))).toMatch(/the agent’s log\.$/)
  })

  it('is not what the note on a resolved problem refers to', () => {
    expect(logSideNotes(say, report(master))).toEqual([
      'Also seen, and since resolved: the master lost its connection to the scheduler (0.log, line 2).',
    ])
  })
})

describe('an unmet constraint', () => {
  const lines = [
    '[2020-03-04 09:10:11,120] INFO Offer [O17] with role [*]. Constraints for run spec [/shop] not satisfied.',
    'The conflicting constraints are: [field: "rack"',
    'operator: CLUSTER',
    'value: "r7"',
    '] (mesosphere.mesos.ResourceMatcher$:marathon-akka.actor.default-dispatcher-3)',
  ]

  it.each([
    ['as Marathon prints it', lines],
    ['with CRLF', lines.join('\r\n')],
    ['with syslog prefixes', lines.map((line) => `Mar  4 09:10:11 host1 marathon[7]: ${line}`)],
    ['in one line of syslog', lines.join('#012')],
    ['in a JSON log', JSON.stringify({ log: lines.join('\n') })],
    ['before another definition', [...lines, marathon('Deploying'), 'field: "zone"', 'operator: UNIQUE']],
  ])('is named %s', (_, log) => {
    expect(captionOf(log)).toMatch(/does not meet the constraint rack CLUSTER r7\. Look next at the agents’ resources/)
  })

  it('is named with the others of its offer', () => {
    const log = lines.toSpliced(4, 0, ', field: "hostname"', 'operator: UNIQUE')
    expect(captionOf(log)).toContain('2 constraints: rack CLUSTER r7; hostname UNIQUE.')
  })
})

describe('a shell’s “Killed”', () => {
  const executor = [glog('exec', 'Version: 1.4.1'), glog('exec', `Executor registered on agent ${F}-S1`)]

  it.each(['Killed', '/bin/sh: line 1:  4100 Killed   node app.js', 'Mar  4 09:10:11 host1 shop[7]: Killed'])(
    'suggests the memory limit: %s',
    (line) => {
      expect(captionOf([...executor, line])).toMatch(/out of memory \(not proven\).* line 3: “Killed.*gets SIGKILL/)
    },
  )

  it.each([
    [['Killed 3 idle workers']],
    [['Workers: Killed']],
    [[glog('executor', `Received killTask for task ${T}`), 'Killed']],
  ])('is not seen in %j', (more) => expect(report([...executor, ...more]).cause).toBeNull())

  it('is the name of a signal after a line break', () => {
    const log = [glog('launch', 'Command terminated with signal'), 'Killed (pid: 88)']
    expect(captionOf(log)).toContain('“Command terminated with signal Killed (pid: 88)”')
  })
})

describe('the OOM killer’s last line', () => {
  const kernel = (text: string) => `Mar  4 09:10:11 host1 kernel: ${text}`
  const failed = glog('slave', `Handling status update ${status('FAILED')} from executor(1)@192.0.2.7:40100`)

  it.each(['Killed process 4100 (node) total-vm:900000kB', 'Killed process 4100, UID 0, (node) total-vm:900000kB'])(
    'is the likely cause of a failure that follows it: %s',
    (line) => {
      expect(captionOf([kernel(line), failed])).toMatch(/^\/shop: .*out of memory \(not proven\).*line 1: “Killed proc/)
    },
  )

  it('does not replace the line that names the limit', () => {
    const log = [
      kernel('Memory cgroup out of memory: Kill process 7 (node)'),
      kernel('Killed process 7 (node) total-vm:9kB'),
    ]
    expect(captionOf([...log, failed])).toMatch(/line 1: “Memory cgroup.*container’s memory limit/)
  })
})

it.each([
  ['Offer O1 is no longer valid', /step 7: the accepted offer was no longer valid.* was rescinded/],
  ['Duplicate offer O1 in offer list', /step 7: the master refused the list of offers.* only once/],
  ['Aggregated offers must belong to one single slave', /refused the list of offers.* one agent and one role/],
])('explains an ACCEPT that is refused with "%s"', (error, expected) => {
  expect(captionOf(glog('master', `ACCEPT call used invalid offers '[ O1, O1 ]': ${error}`))).toMatch(expected)
})

it('names a failover timeout of zero only for the framework that has it', () => {
  const giving = (id, time) => glog('master', `Giving framework ${id} (jobs) at s@192.0.2.1:1 ${time} to failover`)
  const removal = glog('master', `Framework failover timeout, removing framework ${F} (jobs)`)
  expect(captionOf([giving(F, '0ns'), giving('F2', '1mins'), removal])).toMatch(/as soon as.*failover_timeout is 0/)
  expect(captionOf([giving(F, '1mins'), giving('F2', '0ns'), removal])).toContain('did not come back')
})

it('puts declined offers at step 3, and an unanswered one at step 5', () => {
  const [offer, accept] = MASTER_LOG
  const decline = glog('master', `Processing DECLINE call for offers: [ O7 ] for framework ${F}`)
  expect(captionOf([offer, decline, offer, decline])).toContain('step 3 of 12')
  expect(captionOf([offer, decline, offer])).toContain('step 5 of 12')
  expect(captionOf([offer, decline, accept])).toContain('step 6 of 12')
})

it.each([
  ['launched 304s ago and was not confirmed yet', /^\S+: Marathon got no status update .* the leading master’s log\.$/],
  ['staged 304s ago and has not yet started', /^The launch stopped at step 9: .* the agent’s log/],
])('names a step only for an overdue task that Mesos has confirmed: %s', (text, caption) => {
  expect(captionOf(marathon(`Should kill: task [${T}] was ${text}`))).toMatch(caption)
})
