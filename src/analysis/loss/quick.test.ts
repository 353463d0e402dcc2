import { expect, it } from 'vitest'
import { launchIn } from './ask.fixture.ts'
import { APP } from './launches.fixture.ts'

it.each([
  ['DECLINE', 'on time', /agent-2 stays open/],
  ['StatusUpdateMessage master', '10 s later', /repeats the update after 10 s/],
  ['RegisterExecutorMessage', '62 s later', /registration timeout/],
])('says what a lost %s does to a launch', (message, brief, reason) => {
  expect(launchIn(APP).ask(message)).toMatchObject({ brief, reason: expect.stringMatching(reason) })
})
