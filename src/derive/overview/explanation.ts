/**
 * Formats the output of `mesoscope explain`: an app's status, why it waits, what happens next, and what would fix it.
 */
import { EXPLAIN_TEXTS } from '#content/locales/features/explain.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import { warningSentence } from '#content/locales/warningText.ts'
import type { Params } from '#content/locales/words.ts'
import type { Findings, Remedies, Subject } from '#model/questions.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { hostWarningsAt } from '#model/warnings/hosts.ts'
import { failureSentences, hasNoTasksLeft } from '../text/failureText.ts'
import { joinClauses, displacesText, fixText, timingText } from '../text/fixText.ts'
import { launchBeyondNext, nextText } from '../text/nextText.ts'
import { type Formats, obstaclesText, whyText, withoutMessage } from '../text/whyText.ts'
import { Phrases } from './phrases.ts'

function say({ words }: Phrases, key: keyof typeof EXPLAIN_TEXTS.en, params: Params): string {
  return maskCredentials(words.say(EXPLAIN_TEXTS[words.lang][key], params))
}

function statusText(phrases: Phrases, name: string, findings: Findings): string {
  const { waiting, since, instances, at, why, facts } = findings
  const { words } = phrases
  if (hasNoTasksLeft(findings)) return words.say(WHY_TEXTS[words.lang].noTasksLeft, { name })
  const params = { name, running: instances.running, wanted: instances.wanted, at: phrases.timestamp(at) }
  if (!waiting) return say(phrases, 'running', params)
  if (since === null) return say(phrases, 'missing', params)
  // These two causes count the instances that have not passed their checks themselves.
  const isCounted = (why === 'Unhealthy' || why === 'NotReady') && facts.count === instances.unready
  const others = (isCounted ? (['old'] as const) : (['unready', 'old'] as const)).flatMap((key) =>
    instances[key] ? say(phrases, key, { count: instances[key] }) : [],
  )
  return [say(phrases, 'waiting', { ...params, since: phrases.timestamp(since) }), ...others].join(words.gap)
}

/** Lists the fixes that helped in a trial run, and says if the wait ends anyway, without a fix. */
function remedyLines(phrases: Phrases, remedies: Findings & Remedies): readonly string[] {
  const { fixes, launchesAnywayAtMs, changesTried, changesSkipped, failsAnyway, since, instances } = remedies
  const laterMs = launchBeyondNext(remedies)
  const anywayKey = instances.running < instances.wanted ? 'anyway' : 'endsAnyway'
  const anyway = laterMs === null ? [] : [say(phrases, anywayKey, { at: phrases.timestamp(laterMs) })]
  const skipped = changesSkipped ? [say(phrases, 'skipped', { count: changesSkipped })] : []
  if (fixes.length === 0 && (launchesAnywayAtMs !== null || changesTried === 0)) return [...anyway, ...skipped]
  const fails = failsAnyway === undefined ? [] : [say(phrases, 'failsAnyway', { message: failsAnyway })]
  if (fixes.length === 0) return [say(phrases, 'noFix', { count: changesTried }), ...fails, ...skipped]
  const { words } = phrases
  const items = fixes.map((fix) => {
    const all = joinClauses(words, [
      fixText(words, fix),
      timingText(words, fix, remedies.at),
      displacesText(words, fix),
    ])
    return say(phrases, fix.launchesAtMs === since ? 'fix.avoids' : 'fix', {
      fix: all,
      at: phrases.timestamp(fix.launchesAtMs),
    })
  })
  return [
    ...anyway,
    ...(remedies.why === 'DeploymentWaits' && remedies.facts.app
      ? [say(phrases, 'ofBlocker', { name: remedies.facts.app })]
      : []),
    say(phrases, 'fixes', { count: fixes.length }),
    ...items.map((item) => `- ${item}`),
    ...skipped,
  ]
}

export function explanationLines(
  words: Formats,
  scenario: Scenario,
  subject: Subject,
  findings: Findings & Remedies,
): readonly string[] {
  const framework = findings.scheduler ?? ('framework' in subject ? subject.framework : '')
  const phrases = new Phrases(words)
  const name = 'app' in subject ? subject.app : phrases.framework(framework)
  const cause = findings.why === null ? null : whyText(words, findings.why, withoutMessage(findings), framework)
  const failures = findings.failures && failureSentences(words, findings.failures, findings.facts).join(words.gap)
  const lines = [
    statusText(phrases, name, findings),
    cause,
    obstaclesText(words, findings),
    failures,
    findings.since === null || findings.next === undefined ? null : nextText(words, findings.next),
    ...remedyLines(phrases, findings),
    ...hostWarningsAt(scenario, name, findings.at).map((one) => warningSentence(words.lang, one)),
  ]
  return lines.filter((line) => line !== null)
}
