/**
 * Formats the output of the command `mesoscope explain`. `words` formats texts in the user's language. In outline:
 *
 *     /web has been waiting since 2 s: 1 of 3 running at 60 s.
 *     (the cause, and what happens next)
 *     Any of these changes helps; each was tried on this run:
 *     - (a change to the scenario): all 3 are running within 2 s
 *
 * If the wait ends by itself, what happens next comes first.
 *
 * `Findings` describe the wait at the time `at`: `since` is its start, `why` the code of its cause, and `facts` are the
 * details. `Remedies` are the results of simulating the future, with and without changes to the scenario.
 */
import { warningSentence } from '#content/locales/warningText.ts'
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { Findings, Subject } from '#model/explanation.ts'
import type { Remedies } from '#model/fixes.ts'
import { isRollingBack } from '#model/headcount.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { hostWarningsAt } from '#model/warnings/hosts.ts'
import { censusClauses, countStatement, countText, statusIn } from '../text/censusText.ts'
import { censusTranslator } from '../text/factText.ts'
import { failureSentences, hasNoTasksLeft } from '../text/failureText.ts'
import { priceText, fixText, joinClauses, effectText, triedText } from '../text/fixText.ts'
import { frameworkName } from '../text/names.ts'
import { endsByItself, hasForecast, nextText, withoutFixText } from '../text/nextText.ts'
import { isRelaunching, leadsWithCount, statusDetails } from '../text/statusText.ts'
import {
  assumedClusterText,
  assumptionTexts,
  type Formats,
  obstaclesText,
  refusedUpdateText,
  savedWaitText,
  whyText,
  factsWithoutFailureMessage,
} from '../text/whyText.ts'
import { appName } from '#facts/trace/appName.ts'
import { type OptionalTexts, Phrases, nonEmptyTexts } from '../text/phrases.ts'

export function explanationLines(
  words: Formats,
  scenario: Scenario,
  subject: Subject,
  findings: Findings & Remedies,
): readonly string[] {
  const framework = findings.scheduler ?? ('framework' in subject ? subject.framework : '')
  const id = 'app' in subject ? subject.app : frameworkName(framework)
  const name = 'app' in subject ? appName(scenario, framework, id) : id
  const hasWaitBegun = findings.since !== null
  const isPassing = hasWaitBegun && isSureToEnd(findings)
  const { why, census } = findings
  // The cause leaves out Mesos' failure message, because the sentences about the failures quote it.
  const cause = why && whyText(words, why, factsWithoutFailureMessage(findings), framework, census.groups)
  // A forecast about replacements makes sense only after the status.
  const isForecastFirst = isPassing && !census.groups.some(({ kind }) => kind === 'cutOff')
  return nonEmptyTexts([
    isForecastFirst && nextText(words, findings, findings, 'app' in subject ? name : undefined),
    statusText(words, subject, name, findings),
    refusedUpdateText(words, findings),
    cause && (isPassing ? translate(words, 'forNow', { cause }) : cause),
    obstaclesText(words, findings), // All unmet needs on the agent that comes closest.
    findings.failures && nonEmptyTexts(failureSentences(words, findings.failures, findings.facts)).join(words.gap),
    findings.failedInDump ? words.say(words.sentencesOf('why').failedInDump, { count: findings.failedInDump }) : null,
    (hasWaitBegun || findings.harms) &&
      !isForecastFirst &&
      hasForecast(findings) &&
      nextText(words, findings, findings),
    withoutFixText(words, findings, findings),
    ...assumptionTexts(words, findings),
    ...(findings.fixes.length > 0 ? fixLines(words, findings) : noFixLines(words, findings)),
    findings.changesSkipped ? translate(words, 'skipped', { count: findings.changesSkipped }) : null,
    findings.assumedCluster && assumedClusterText(words, findings.assumedCluster, findings),
    findings.stoppedAtMs === undefined ? null : stoppedEarlyText(words, findings.stoppedAtMs),
    ...hostWarningsAt(scenario, id, findings.at).map((warning) => warningSentence(words, warning)),
  ])
}

export function stoppedEarlyText(words: Formats, atMs: number): string {
  return translate(words, 'stoppedEarly', { at: timeText(words, atMs) })
}

const isSureToEnd = (remedies: Remedies): boolean => endsByItself(remedies) && !remedies.assumesKeptPull

function statusText(words: Formats, subject: Subject, name: string, findings: Findings & Remedies): string {
  const status = statusIn(findings)
  if (hasNoTasksLeft(findings) && status.groups.length === 0)
    return words.say(words.sentencesOf('why').noTasksLeft, { name })
  const [at, since] = [timeText(words, findings.at), timeText(words, findings.since ?? 0)]
  const dated = (all: string): string => censusTranslator(words)('census.at', { all, at })
  const key = statusKey(subject, findings)
  const all = key === 'count' ? countStatement(words, status, name, dated) : countText(words, status, dated)
  const isReplacing = key === 'upgrading' || key === 'rollingBack'
  const details = isReplacing ? censusClauses(words, status, findings) : statusDetails(words, findings)
  const lead =
    findings.waitedInDump && !findings.waiting
      ? savedWaitText(words, findings, name, countStatement(words, status, name, dated))
      : translate(words, key, { name, at, since, all })
  return [lead, ...details].join(words.gap)
}

function statusKey(subject: Subject, findings: Findings & Remedies) {
  const { waiting, facts, instances, upgradeEndsAtMs } = findings
  const serves = instances.serving > 0
  if (waiting && facts.deleting && 'app' in subject) return serves ? 'deletingServes' : 'deleting'
  if (findings.why === 'NotDeployed') return serves ? 'leftBehind' : 'missing'
  if (waiting && upgradeEndsAtMs !== undefined) return isRollingBack(findings.census) ? 'rollingBack' : 'upgrading'
  if (leadsWithCount(findings)) return 'count'
  if (waiting && isRelaunching(findings)) return 'failing'
  return waiting ? 'waiting' : 'running'
}

function timeText(words: Formats, ms: number): string {
  return new Phrases(words).timestamp(ms)
}

function translate(words: Formats, key: keyof TextsOf<'explain'>, params: Params): string {
  return maskCredentials(words.say(words.sentencesOf('explain')[key], params))
}

/** Lists the changes that helped in a trial run: what each does, from when on, and at what price. */
function fixLines(words: Formats, findings: Findings & Remedies): OptionalTexts {
  const { fixes, why, facts, at } = findings
  const items = fixes.map((fix) => {
    const item = translate(words, 'fix', {
      fix: fixText(words, fix),
      effect: effectText(words, fix, at, findings),
    })
    return `- ${joinClauses(words, [item, priceText(words, fix)])}`
  })
  // If the deployment waits for another app, the fixes are for that app.
  const blockingApp = why === 'DeploymentWaits' && facts.app
  return [
    blockingApp && translate(words, 'ofBlocker', { name: blockingApp }),
    translate(words, isSureToEnd(findings) ? 'optionalFixes' : 'fixes', { count: fixes.length }),
    ...items,
  ]
}

/** Says what was tried in vain, unless the wait ends by itself. Some may launch tasks that then fail. */
function noFixLines(words: Formats, remedies: Findings & Remedies): OptionalTexts {
  const { launchesAnywayAtMs, tried, failsAnyway, failures } = remedies
  const failureMessage = failures?.kind !== 'finished' && failsAnyway
  if (launchesAnywayAtMs !== null || !tried || endsByItself(remedies)) return []
  return [
    maskCredentials(triedText(words, tried)),
    failureMessage && maskCredentials(words.say(words.sentencesOf('why').noneLasts, { message: failureMessage })),
  ]
}
