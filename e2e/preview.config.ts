import { defineConfig } from 'vite'

/** Serves the built page to the tests. It is not compressed each time, and a reused tab keeps its assets. */
export default defineConfig({
  plugins: [
    {
      name: 'uncompressed',
      configurePreviewServer({ middlewares }) {
        middlewares.use((request, response, next) => {
          if (request.url?.startsWith('/assets/')) response.setHeader('Cache-Control', 'max-age=86400, immutable')
          delete request.headers['accept-encoding']
          next()
        })
      },
    },
  ],
})
