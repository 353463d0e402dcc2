/**
 * Formats the output of the command `mesoscope explain`. `words` formats texts in the user's language. In outline:
 *
 *     /web has been waiting since 2 s: 1 of 3 running at 60 s.
 *     (the cause, and what happens next)
 *     Any of these changes helps; each was tried on this run:
 *     - (a change to the scenario) (runs at 62 s)
 *
 * `Findings` describe the wait at the time `at`: `since` is its start, `why` the code of its cause, and `facts` are the
 * details. `Remedies` are the results of simulating the future, with and without changes to the scenario.
 */
import { warningSentence } from '#content/locales/warningText.ts'
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { Findings, Subject } from '#model/explanation.ts'
import type { Remedies } from '#model/fixes.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { hostWarningsAt } from '#model/warnings/hosts.ts'
import { failureSentences, hasNoTasksLeft } from '../text/failureText.ts'
import { priceText, fixText, joinClauses, timingText } from '../text/fixText.ts'
import { frameworkName } from '../text/names.ts'
import { unmentionedLaunchMs, nextText, scaledDownText } from '../text/nextText.ts'
import { type Formats, obstaclesText, whyText, factsWithoutFailureMessage } from '../text/whyText.ts'
import { type OptionalTexts, Phrases, nonEmptyTexts } from './phrases.ts'

export function explanationLines(
  words: Formats,
  scenario: Scenario,
  subject: Subject,
  findings: Findings & Remedies,
): readonly string[] {
  const framework = findings.scheduler ?? ('framework' in subject ? subject.framework : '')
  const name = 'app' in subject ? subject.app : frameworkName(framework)
  const hasWaitBegun = findings.since !== null
  return nonEmptyTexts([
    statusText(words, subject, name, findings),
    // The cause leaves out Mesos' failure message, because the sentences about the failures quote it.
    findings.why && whyText(words, findings.why, factsWithoutFailureMessage(findings), framework),
    obstaclesText(words, findings), // All unmet needs on the agent that comes closest.
    findings.failures && failureSentences(words, findings.failures, findings.facts).join(words.gap),
    hasWaitBegun && findings.next !== undefined && nextText(words, findings),
    outlookWithoutFixText(words, findings),
    ...(findings.fixes.length > 0 ? fixLines(words, findings) : noFixLines(words, findings)),
    findings.changesSkipped ? translate(words, 'skipped', { count: findings.changesSkipped }) : null,
    // Warnings about the app's constraints.
    ...hostWarningsAt(scenario, name, findings.at).map((warning) => warningSentence(words, warning)),
  ])
}

function statusText(words: Formats, subject: Subject, name: string, findings: Findings): string {
  const { waiting, since, instances, at, why, facts } = findings
  const { running, wanted, unready, old: oldVersionCount } = instances
  if (hasNoTasksLeft(findings)) return words.say(words.sentencesOf('why').noTasksLeft, { name })
  const params = { name, running, wanted, at: timeText(words, at) }
  if (!waiting) return translate(words, 'running', params)
  if (facts.deleting && 'app' in subject) return translate(words, 'deleting', params)
  // Instances are missing, but we do not know since when.
  if (since === null) return translate(words, 'missing', params)
  const sentences = [translate(words, 'waiting', { ...params, since: timeText(words, since) })]
  const isUnreadyCountInCause = (why === 'Unhealthy' || why === 'NotReady') && facts.count === unready
  if (unready && !isUnreadyCountInCause) sentences.push(translate(words, 'unready', { count: unready }))
  if (oldVersionCount) sentences.push(translate(words, 'old', { count: oldVersionCount }))
  return sentences.join(words.gap)
}

function timeText(words: Formats, ms: number): string {
  return new Phrases(words).timestamp(ms)
}

function translate(words: Formats, key: keyof TextsOf<'explain'>, params: Params): string {
  return maskCredentials(words.say(words.sentencesOf('explain')[key], params))
}

/** Says when the app launches without a fix. Null if it never does, or if `nextText` has already named that time. */
function outlookWithoutFixText(words: Formats, findings: Findings & Remedies): string | null {
  const launchMs = unmentionedLaunchMs(findings)
  if (launchMs === null) return scaledDownText(words, findings)
  const at = timeText(words, launchMs)
  const { running, wanted } = findings.instances
  if (running < wanted) return translate(words, 'anyway', { at }) // "… more instances are running at 70 s."
  return translate(words, 'endsAnyway', { at }) // "… the wait ends at 70 s."
}

/** Lists the changes that helped in a trial run: what each does, from when on, and at what price. */
function fixLines(words: Formats, { fixes, why, facts, at, since }: Findings & Remedies): OptionalTexts {
  const items = fixes.map((fix) => {
    const clauses = [fixText(words, fix), timingText(words, fix, at)]
    const avoidsWholeWait = fix.launchesAtMs === since
    const params = { fix: joinClauses(words, clauses), at: timeText(words, fix.launchesAtMs) }
    const launchKey = avoidsWholeWait ? 'fix.avoids' : 'fix'
    const item = translate(words, fix.endsStop ? 'fix.endsStop' : launchKey, params)
    return `- ${joinClauses(words, [item, priceText(words, fix)])}`
  })
  // If the deployment waits for another app, the fixes are for that app.
  const blockingApp = why === 'DeploymentWaits' && facts.app
  return [
    blockingApp && translate(words, 'ofBlocker', { name: blockingApp }),
    translate(words, 'fixes', { count: fixes.length }),
    ...items,
  ]
}

/** Says that no change has helped, unless the wait ends by itself. Some may launch tasks that then fail. */
function noFixLines(words: Formats, remedies: Remedies): OptionalTexts {
  const { launchesAnywayAtMs, changesTried, failsAnyway: failureMessage } = remedies
  if (launchesAnywayAtMs !== null || changesTried === 0) return []
  return [
    translate(words, 'noFix', { count: changesTried }),
    failureMessage !== undefined && translate(words, 'failsAnyway', { message: failureMessage }),
  ]
}
