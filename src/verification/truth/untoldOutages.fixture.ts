import { sum } from 'd3'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { overviewOf } from '#narration/chapters/overview.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import { resultAt } from '#narration/result/result.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceOutagesOf } from '#facts/history/service.ts'

/** The outages that the result at their end, or the summary of the run, does not tell. */
export function untoldOutages({ trace, scenario }): readonly string[] {
  const ordinal = trace.count - 1
  const summary = summaryLines(overviewOf(trace, scenario, WORDS), ordinal, WORDS.gap).join('\n')
  return historyOf({ trace, scenario }).workloads.flatMap((workload) =>
    serviceOutagesOf(workload, { ordinal, at: trace.at[ordinal] }).flatMap(({ fromMs, toMs, open }) => {
      const at = open ? toMs : toMs - 1
      const { affected, others, period } = resultAt({ trace, scenario, ordinal: trace.ordinalAt(at), at }, WORDS)
      const told = [affected, ...others.map((line) => line.affected)].find((app) => app?.id === workload.id)
      // A sentence gives three periods at most, and counts the others.
      const sentences = [...summary.matchAll(new RegExp(`${workload.id} (?:was down|had only|had as few as) .*`, 'g'))]
      const msOf = (text: string): number => 1000 * Number(text.replaceAll(',', ''))
      const isInSummary = sentences.some(([text]) => {
        const outages = [...text.matchAll(/was down ((?:(?!had |\. ).)*)/g)].map(([, spans]) => spans).join()
        const spans = [...outages.matchAll(/(?:from|at) ([\d,.]+)\ss(?: to ([\d,.]+)\ss| (on))?/g)]
        const covers = ([, from, to = from, on]: RegExpExecArray): boolean =>
          msOf(from) <= fromMs + 50 && (on !== undefined || msOf(to) >= toMs - 50)
        return / other times?\b/.test(text) || spans.some(covers)
      })
      const downMs = sum(serviceOutagesOf(workload, { ordinal: trace.ordinalAt(at), at }), (outage) =>
        Math.max(0, outage.toMs - Math.max(period.fromMs, outage.fromMs)),
      )
      const lacking = [told?.downMs !== downMs && 'result', !isInSummary && 'summary'].filter(Boolean)
      return lacking.map((place) => `the ${place} lacks the outage of ${workload.id} from ${fromMs} to ${toMs} ms`)
    }),
  )
}
