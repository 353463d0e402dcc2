/**
 * The scripting API `window.mesoscope` on the landing page (the story). Calls that change the run open the full
 * simulator (the lab), which then replaces these functions with its own. A `record` is an index in the run's trace.
 */
import { jsonLine } from '#model/trace/decode.ts'
import type { PageApi, PageState } from '#store/api/pageApi.ts'
import type { StoryPage } from './storyPage.ts'

function stateOf({ run, state, narrated, words }: StoryPage): PageState {
  const message = narrated[state.n - 1] // `n` counts the story's steps from 1.
  // Position in the run's event log: the current message's delivery, or its sending while it is animated.
  const record = message && !state.isMoving ? message.delivered : (message?.sent ?? -1)
  return {
    scenario: 'first-app',
    record,
    records: run.trace.count,
    at: record < 0 ? 0 : (run.trace.at[record] as number),
    view: 'sequence',
    depth: 1,
    playing: state.isPlaying,
    lang: words.lang,
    compared: null,
  }
}

/** `open`: opens the lab once and returns its API. */
export function storyApi(story: StoryPage, open: () => Promise<PageApi>): PageApi {
  const { run } = story
  const lab = async (): Promise<PageApi> => {
    const page = await open()
    await page.ready
    return page
  }
  return {
    ready: run.ready,
    getState: () => stateOf(story),
    goto: async (record) => (await lab()).goto(record),
    play: () => void lab().then((page) => page.play()),
    pause: () => story.send({ do: 'pause' }),
    load: async (scenario) => (await lab()).load(scenario),
    lines: async (from, to) => {
      await run.finished
      const { trace } = run
      let text = ''
      for (let i = Math.max(0, from); i <= Math.min(to, trace.count - 1); i += 1) text += `${jsonLine(trace, i)}\n`
      return text
    },
  }
}
