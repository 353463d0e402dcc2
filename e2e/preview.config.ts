import { defineConfig } from 'vite'

/** Serves the built page to the tests. Every test loads it anew, so it is not compressed each time. */
export default defineConfig({
  plugins: [
    {
      name: 'uncompressed',
      configurePreviewServer({ middlewares }) {
        middlewares.use((request, _response, next) => {
          delete request.headers['accept-encoding']
          next()
        })
      },
    },
  ],
})
