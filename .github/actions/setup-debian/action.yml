name: Set up Debian
description: Installs three browsers, fonts and the npm packages in a Debian container.

runs:
  using: composite
  steps:
    - shell: bash
      run: |
        apt-get update -qq
        apt-get install -qq chromium-headless-shell firefox-esr webkit2gtk-driver xvfb
        apt-get install -qq fonts-noto-cjk fonts-dejavu-core fonts-liberation
        # Firefox and Git refuse folders that belong to another user, here the runner's.
        chown root "$HOME"
        git config --global --add safe.directory '*'
        npm ci
