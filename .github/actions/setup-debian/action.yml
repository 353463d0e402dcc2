name: Set up Debian
description: Installs three browsers, Chinese fonts and the npm packages in a Debian container.

runs:
  using: composite
  steps:
    - shell: bash
      run: |
        apt-get update -qq
        apt-get install -qq chromium-headless-shell firefox-esr webkit2gtk-driver xvfb fonts-noto-cjk
        # Firefox and Git refuse folders that belong to another user, here the runner's.
        chown root "$HOME"
        git config --global --add safe.directory '*'
        npm ci
