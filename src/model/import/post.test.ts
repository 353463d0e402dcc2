import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { readPasted } from './files.ts'
import { validateAppsText } from './validateApps.ts'
import { documentsInPost } from './post.ts'

const APP = { id: '/shop', cmd: 'echo {', cpus: 0.5 }
const JSON_TEXT = JSON.stringify(APP, null, 2)
const YAML = "id: /shop\ncmd: 'echo {'\ncpus: 0.5"
const LOG = 'I0101 10:00:00.000000  4711 slave.cpp:100] Fetcher Info: {"id":"/other","cmd":"x"}'
const read = async (text) => (await readPasted('post', text)).files

it.each([
  ['a fence', `See http://example.com/v2/apps\n\n\`\`\`json\n${JSON_TEXT}\n\`\`\`\nWhy?`, 4],
  ['a fence alone', `~~~\n${JSON_TEXT}\n~~~`, 2],
  ['YAML in a fence', `Hello: it fails\n\`\`\`yaml\n${YAML}\n\`\`\``, 3],
  ['Jira', `My app:\r\n{code:json}\r\n${JSON_TEXT}\r\n{code}`, 3],
  ['no fence', `我的应用：\n${JSON_TEXT}`, 2],
  ['prose after it', `${JSON_TEXT}\nWhat am I missing?`, 1],
  ['a mention', `@ops\n${JSON_TEXT}`, 2],
  ['a numbered list', `1. ${JSON_TEXT}`, 1],
  ['a mail quote', `You wrote:\n${JSON_TEXT.replace(/^/gm, '> ')}`, 2],
  ['curl', `curl -X POST http://example.com/v2/apps -d '${JSON_TEXT}'`, 1],
  ['a blog', `My app\n${JSON_TEXT.replaceAll('  ', '\u00A0 ').replace(/"([^"]*)"/g, '“$1”')}`, 2],
  ['an answer beside it', `I get {"message": "no"} for\n${JSON_TEXT}`, 2],
])('takes the app from a post with %s', async (_, post, line) => {
  expect(await read(post)).toMatchObject([{ found: { apps: [APP] }, post: { line, log: null } }])
})

it.each([
  ['before', (body) => `Our release:\n\n    curl -X PUT localhost:8080/v2/apps/shop -d '${body}'\n\nWhy?`],
  ['after', (body) => `curl -X PUT -d '${body}' http://example.com/v2/apps//shop?force=true`],
])('takes the id of a PUT from the URL %s its body', async (_, postWith) => {
  const container = { docker: { image: 'example/shop:2' } }
  const files = await read(postWith(JSON.stringify({ container })))
  expect(files).toMatchObject([{ found: { apps: [{ id: '/shop', container }] } }])
})

it('keeps the log of a post, before or after its app, and takes no app from it', async () => {
  for (const post of [`${LOG}\n${JSON_TEXT}`, `${JSON_TEXT}\n${LOG}`])
    expect(await read(post)).toMatchObject([{ found: { apps: [APP] }, post: { log: post } }])
})

it('gives the errors of a posted app the lines of the post', async () => {
  const [{ text, sourceLineAt: lineAt }] = await read('Hello,\n```\n{\n  "id": "/a",\n  "cmd": "x",\n}\n```')
  expect(validateAppsText(text).problems.map(({ offset, advice }) => [lineAt(offset), advice.key])).toEqual([
    [5, 'comma'],
  ])
})

it.each([
  `// the shop\n${JSON_TEXT}`,
  `# the shop\n${JSON_TEXT}`,
  '{"id": "/a", "cmd": "x"}, "cpus": 1}',
  'apps:\n  - {"id": "/a", "cmd": "x y"}',
])('takes no single document for a post: %s', (text) => expect(documentsInPost(text)).toEqual([]))

it('reads YAML with no-break spaces, and names one in JSON', async () => {
  expect(await read(YAML.replaceAll(': ', ':\u00A0'))).toMatchObject([{ found: { apps: [APP] } }])
  const { found, problems } = validateAppsText('{\u00A0"id": "/a"}')
  expect([found.fault.endsWith('found U+00A0'), problems[0].advice.key]).toEqual([true, 'noBreakSpace'])
})

it('finds in any text only documents that begin in their line', async () => {
  const piece = fc.oneof(fc.string(), fc.constantFrom(JSON_TEXT, YAML, LOG, '```', '{"', '}', 'Some words'))
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const lines = pieces.join('\n').split('\n')
      for (const { text, line } of documentsInPost(lines.join('\n')))
        expect(lines[line - 1]).toContain(text.split('\n')[0])
    }),
    { seed: 1 },
  )
})

it('reads a post whose sentences are single words', async () => {
  expect(await read('Hello\nsee {"id":"/a0","cmd":"x"} and')).toMatchObject([{ found: { apps: [{ id: '/a0' }] } }])
})

it.each([`Hello,\n${JSON_TEXT}\nWORDS`, `Hello,\nWORDS\n${JSON_TEXT}`, `${JSON_TEXT}\nWORDS`])(
  'names the limit for a post that is too long: %#',
  async (post) => {
    const { unreadable } = await readPasted('post.txt', post.replace('WORDS', 'Some more words.\n'.repeat(70_000)))
    expect(unreadable).toMatchObject([{ reason: { why: 'postTooLarge', limit: 1 } }])
  },
)
