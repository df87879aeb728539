version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # What we bundle has access to corosync, and a hijacked release is usually withdrawn within days. Security updates
    # do not wait.
    cooldown:
      default-days: 7
    groups:
      shipped:
        dependency-type: production
        update-types: [minor, patch]
      development:
        dependency-type: development
        update-types: [minor, patch]
    ignore:
      # Newer types would allow functions that the supported versions of Node.js lack.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]
    commit-message:
      prefix: deps

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
    commit-message:
      prefix: ci

  # The stage that builds the packages has to stay on the oldest Debian that they support, whatever is proposed.
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: packaging
