// @module-tag long
import { describe, expect, it } from 'vitest'
import { runToCompletion } from '#base/steps.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { commandOf } from '#features/lessons/ui/requests/curl.ts'
import { requestSentBy } from '#features/lessons/ui/requests/curl.fixture.ts'
import { excerptOf, repliesAt } from '#features/lessons/worker/replies.ts'
import { TestCluster } from '#live/cluster.fixture.ts'
import type { Lesson, LessonRequest } from '#model/lesson/document.ts'
import { redactLesson } from '#store/links/lessonSecrets.ts'
import { matchesRecord } from '#views/subjects/recordPattern.ts'
import { sent, taskStateSeenBy } from './events.ts'
import { ON_CALL } from './on-call.ts'
import { outcomeOf, played, scenarioOf } from './runs.fixture.ts'
import { THREE_REASONS } from './three-reasons.ts'

/** Parts count from 1. */
const stopOf = async (lesson: Lesson, part: number) => (await played(lesson)).partPositions[part - 1].stop

const shownReply = ({ scenario }: Lesson, atMs: number, request: LessonRequest) =>
  runToCompletion(repliesAt(scenario, atMs, [request]))[0]

function sendToLiveCluster({ scenario }: Lesson, atMs: number, request: LessonRequest) {
  const live = new TestCluster(scenario)
  live.cluster.session.advance(atMs)
  const { method, urls, body, headers } = requestSentBy(commandOf(request))
  return excerptOf(live.ask(method, urls[0], body, headers), request)
}

describe.each([ON_CALL, THREE_REASONS])('lesson $id', (lesson) => {
  it('shows for each command the reply of a live cluster with its scenario', async () => {
    const statuses = []
    for (const [n, { requests = [], question }] of lesson.parts.entries()) {
      const { at } = await stopOf(lesson, n + 1)
      const ofAnswers = (question?.answers ?? []).map(({ request }) => request).filter(Boolean)
      for (const request of [...requests, ...ofAnswers]) {
        const reply = sendToLiveCluster(lesson, at, request)
        expect(shownReply(lesson, at, request), commandOf(request)).toEqual(reply)
        statuses.push(reply.status)
      }
    }
    expect(statuses).toContain(200)
    expect(statuses.filter((status) => status >= 300)).toEqual(lesson === ON_CALL ? [409, 409] : [])
  })

  it('has no request that a link of its copy changes', () => {
    expect(redactLesson(lesson, []).lesson).toEqual(lesson)
  })
})

it.each([
  [2, 0, '"hostname":"public-1"},"reason":["UnfulfilledRole","InsufficientCpus","InsufficientMemory"]'],
  [2, 1, '{"app":{"cpus":3,"acceptedResourceRoles":["*"],"tasks":[]}}'],
  [2, 2, '"affectedApps":["/proxy"]'],
  [5, 0, /^\[\]$/],
  [6, 0, /"timeLeftSeconds":[1-9]/],
  [6, 1, '"state":"TASK_FAILED","message":"Memory limit exceeded: Requested: 544MB'],
  [6, 2, /^\[\]$/],
  [7, 0, /"tasksRunning":1,"version":"[^"]*01:01[^"]*","lastTaskFailure":{"version":"[^"]*00:40/],
  [8, 0, '{"queue":[]}'],
  [8, 1, /"gracePeriodSeconds":5,.*"TASK_KILLED".*health check failed.*503/],
  [8, 2, '"affectedApps":["/api"]'],
  [9, 0, '"tasksHealthy":1,"deployments":[]'],
  [10, 0, '{"queue":[]}'],
  [10, 1, /"tasksRunning":0.*"agent-1","state":"TASK_UNREACHABLE".*:900/],
  [10, 2, /^\[\]$/],
  [11, 0, '"tasks":[{"host":"agent-1","state":"TASK_RUNNING"}]'],
])('part %i, request %i has the reply that its text describes', async (part, n, expected) => {
  const { at } = await stopOf(ON_CALL, part)
  expect(JSON.stringify(shownReply(ON_CALL, at, ON_CALL.parts[part - 1].requests[n]).json)).toMatch(expected)
})

it('shows /report with the version that the reply to its fix named', async () => {
  const [asked, fixed] = ON_CALL.parts.slice(5)
  const [{ request, delayMs }] = asked.question.answers
  const change = shownReply(ON_CALL, (await stopOf(ON_CALL, 6)).at + delayMs, request)
  const read = shownReply(ON_CALL, (await stopOf(ON_CALL, 7)).at, fixed.requests[0])
  expect(read.json.app.version).toBe(change.json.version)
})

it.each([
  [4, 0, sent('409'), '/proxy', 0],
  [4, 1, sent('app_terminated_event'), '/proxy', 0],
  [6, 1, taskStateSeenBy('TASK_FAILED', 'scheduler'), '/report', 0],
  [6, 2, taskStateSeenBy('TASK_FAILED', 'scheduler'), '/report', 0],
  [8, 0, taskStateSeenBy('TASK_KILLED', 'scheduler', { task: 'api*' }), '/api', 0],
  [8, 2, taskStateSeenBy('TASK_KILLED', 'scheduler', { task: 'api*' }), '/api', 0],
  [10, 0, sent('ACCEPT'), '/mailer', 2],
  [10, 1, sent('ACCEPT'), '/mailer', 2],
])('the wrong fix of part %i, answer %i, fails as its explanation says', async (part, n, event, app, serving) => {
  const run = await played(ON_CALL)
  const asked = await stopOf(ON_CALL, part)
  const answer = ON_CALL.parts[part - 1].question.answers[n]
  const { document, trace, stop } = outcomeOf({ ...run, partPositions: run.partPositions.slice(0, part) }, answer)
  const ordinals = [...Array(stop.ordinal + 1).keys()].slice(asked.ordinal + 1)
  expect(ordinals.some((ordinal) => matchesRecord(trace, ordinal, event))).toBe(true)
  expect(serviceAt(historyOf({ trace, scenario: scenarioOf(document) }).workload(app), stop.ordinal)).toBe(serving)
})

it.each([
  [0, 2, '/proxy', 'UnfulfilledRole'],
  [1, 6, '/report', 'Memory limit exceeded'],
  [2, 8, '/api', 'health check failed'],
  [3, 10, '/mailer', 'TASK_UNREACHABLE'],
  [4, 6, '/report', 'deploymentId'],
  [5, 4, '/proxy', '"affectedApps":["/proxy"]'],
])('entry %i of the runbook finds the cause in part %i', async (entry, part, app, cause) => {
  const { request } = ON_CALL.runbook[entry]
  const { at } = await stopOf(ON_CALL, part)
  const { json } = sendToLiveCluster(ON_CALL, at, { ...request, path: request.path.replace('/my-app', app) })
  expect(JSON.stringify(json)).toContain(cause)
})
