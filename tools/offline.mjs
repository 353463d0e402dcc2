// Makes the page installable and usable without a network: a service worker stores the page, but not the manual.
// A new version waits until the user reloads (registerType prompt); see src/store/persistence/updates.ts.
import { VitePWA } from 'vite-plugin-pwa'

export function offline() {
  return VitePWA({
    registerType: 'prompt',
    injectRegister: null,
    manifest: {
      name: 'Mesoscope',
      short_name: 'Mesoscope',
      description: 'Watch a DC/OS cluster launch your app, message by message.',
      start_url: './',
      scope: './',
      display: 'standalone',
      background_color: '#1b2230',
      theme_color: '#1b2230',
      icons: [
        { src: './icon.svg', sizes: 'any', type: 'image/svg+xml' },
        { src: './icon-192.png', sizes: '192x192', type: 'image/png' },
        { src: './icon-512.png', sizes: '512x512', type: 'image/png' },
        { src: './icon-maskable.png', sizes: '512x512', type: 'image/png', purpose: 'maskable' },
      ],
    },
    workbox: {
      sourcemap: false,
      globPatterns: ['**/*.{js,css,html,svg,png,txt}'],
      // Most visitors never save a web page, so its large template is stored only once it has been used.
      globIgnores: ['docs/**', 'mesoscope.html'],
      runtimeCaching: [{ urlPattern: /\/mesoscope\.html$/, handler: 'NetworkFirst' }],
      cleanupOutdatedCaches: true,
      // The stored index.html also answers for its own folder, with any query. Every other address is left to the
      // server, which may host other pages or the live cluster.
      navigateFallback: null,
      ignoreURLParametersMatching: [/.*/],
    },
  })
}
