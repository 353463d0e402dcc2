import { describe, expect, it } from 'vitest'
import { answerCall, parseCall, serveParent } from './embed.ts'
import type { PageApi, PageState } from './pageApi.ts'

const STATE: PageState = {
  scenario: 'first-app',
  record: 1,
  records: 9,
  at: 5,
  depth: 1,
  playing: false,
  lang: 'en',
  compared: null,
}

function aPage(asked: unknown[] = []): PageApi {
  return {
    ready: Promise.resolve(),
    getState: () => STATE,
    goto: async (record) => void asked.push(['goto', record]),
    play: () => void asked.push(['play']),
    pause: () => void asked.push(['pause']),
    load: async (scenario) => {
      if (scenario === 'nothing') throw new Error('/: expected an object')
      asked.push(['load', scenario])
    },
    lines: async (from, to) => `${from}..${to}`,
  }
}

function call(data: unknown) {
  const parsed = parseCall(data)
  if (!parsed) throw new Error('not a call')
  return parsed
}

describe('a message to the embedded page', () => {
  it('is a call only if it has the `mesoscope` property, an id and a name', () => {
    expect(parseCall({ mesoscope: 1, id: 1, call: 'play' })).toEqual({ id: 1, call: 'play', args: [] })
    const others = [
      null,
      'play',
      { id: 1, call: 'play' },
      { mesoscope: 1, call: 'play' },
      { mesoscope: 1, id: {}, call: 'play' },
      { mesoscope: 1, id: 1, call: 7 },
      { mesoscope: 1, id: 'x'.repeat(1000), call: 'play' },
    ]
    for (const data of others) expect(parseCall(data)).toBeNull()
  })

  it('is answered with the returned value', async () => {
    expect(await answerCall(aPage(), call({ mesoscope: 1, id: 'a', call: 'getState' }))).toEqual({
      mesoscope: 1,
      id: 'a',
      ok: true,
      value: STATE,
    })
  })

  it('is answered with the error', async () => {
    const holdingItself: Record<string, unknown> = { version: 1 }
    holdingItself['agents'] = [holdingItself]
    const wrong = [
      {
        call: 'constructor',
        args: [],
        error: 'unknown call "constructor": expected one of getState, goto, play, pause, load, lines',
      },
      { call: 'goto', args: 'x', error: 'args: expected a list of at most two' },
      { call: 'load', args: ['nothing'], error: '/: expected an object' },
      { call: 'goto', args: ['5'], error: 'expected a whole number' },
      { call: 'goto', args: [Number.NaN], error: 'expected a whole number' },
      { call: 'load', args: ['x'.repeat(3_000_000)], error: 'too large' },
      { call: 'load', args: [holdingItself], error: '/: the document is nested deeper than 64 levels' },
    ]
    for (const { error, ...rest } of wrong) {
      expect(await answerCall(aPage(), call({ mesoscope: 1, id: 2, ...rest }))).toEqual({
        mesoscope: 1,
        id: 2,
        ok: false,
        error,
      })
    }
  })

  it('is answered with at most 100,000 lines', async () => {
    const answer = await answerCall(aPage(), call({ mesoscope: 1, id: 1, call: 'lines', args: [10, 5_000_000] }))
    expect(answer).toMatchObject({ value: '10..100009' })
  })
})

describe('the embedded page', () => {
  it('accepts messages only from its parent, and answers to the origin of the message', async () => {
    const posted: unknown[][] = []
    const parent = { postMessage: (...result: unknown[]) => void posted.push(result) }
    let heard: (event: unknown) => void = () => undefined
    const own = { parent, addEventListener: (_: string, listener: typeof heard) => void (heard = listener) }
    const asked: unknown[] = []
    serveParent(own as unknown as Window, aPage(asked))
    await Promise.resolve()
    expect(posted).toEqual([[{ mesoscope: 1, event: 'ready' }, '*']])
    const data = { mesoscope: 1, id: 7, call: 'play' }
    heard({ source: {}, origin: 'https://evil.example', data })
    heard({ source: own, origin: 'https://evil.example', data })
    await Promise.resolve()
    expect(asked).toEqual([])
    heard({ source: parent, origin: 'https://docs.example', data })
    await new Promise((resolve) => setImmediate(resolve))
    expect(asked).toEqual([['play']])
    expect(posted.at(-1)).toEqual([{ mesoscope: 1, id: 7, ok: true, value: null }, 'https://docs.example'])
  })
})
