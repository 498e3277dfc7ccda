# Dependabot opens pull requests, and a person merges them. It waits a week, in which a harmful version is usually withdrawn.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    groups:
      small-updates:
        update-types: [minor, patch]
    ignore:
      # A new major version of Node also changes the Dockerfiles and the bundles' target.
      - dependency-name: node-linux-*
        update-types: [version-update:semver-major]
      - dependency-name: '@types/node'
        update-types: [version-update:semver-major]

  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }

  # Its pull requests need `npm run generate`, which copies the digests into the Dockerfiles.
  # No cooldown: Dependabot sees only the newest digest of a tag, so it would never update an image that is rebuilt weekly.
  - package-ecosystem: docker
    directory: /scripts/images
    schedule: { interval: weekly }
    groups:
      base-images:
        patterns: ['*']
    ignore:
      - dependency-name: '*node'
        update-types: [version-update:semver-major]
