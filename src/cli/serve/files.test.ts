import { expect, it } from 'vitest'
import { serveFiles } from './files.ts'

it('changes the ETag with the tag that is inserted into the page', async () => {
  const etags = new Set()
  const response = { writeHead: (_, { etag }) => etags.add(etag), end: () => undefined }
  for (const tag of ['', '<meta name="a">', ''])
    await serveFiles(process.cwd(), tag)({ method: 'GET', url: '/', headers: {} }, response)
  expect(etags.size).toBe(2)
})
