import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { Unbroken } from './Unbroken.tsx'

it.each([
  ['/web loses 4 instances on agent-b-1 and agent-b-4', '/web loses 4 instances on [agent-b-1] and [agent-b-4]'],
  ['In “Drain agent-1”, /my-app waits 12 s.', 'In “Drain [agent-1”,] [/my-app] waits 1[2 s].'],
  ['ip-10-0-1-12.ec2.internal’s tasks (/prod/web-shop).', '[ip-10-0-1-12.ec2.internal’s] tasks [(/prod/web-shop).]'],
  ['已在 rack-12-node-07，以及 a-1 上补齐', '已在 [rack-12-node-07，]以及 [a-1] 上补齐'],
  ['--offer_timeout - none', '--offer_timeout - none'],
])('keeps the names of “%s” together, and every character as it is', (text, expected) => {
  const html = renderToStaticMarkup(<Unbroken text={text} />)
  expect(html.replaceAll(/<span[^>]*>/g, '[').replaceAll('</span>', ']')).toBe(expected)
})
