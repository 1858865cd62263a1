# The manual's site: 'build/docs site'. It loads nothing from other hosts, so it has no web fonts and no repo_url.
site_name: Roster
site_description: Service discovery and configuration management for Spring
site_url: !ENV [SITE_URL, '']
site_dir: target/site

theme:
  name: material
  custom_dir: build/site/theme
  font: false
  logo: assets/logo.svg
  favicon: assets/logo.svg
  features: [navigation.tabs, navigation.sections]
  palette:
    - {media: '(prefers-color-scheme: light)', scheme: default, toggle: {icon: material/weather-night, name: Dark theme}}
    - {media: '(prefers-color-scheme: dark)', scheme: slate, toggle: {icon: material/weather-sunny, name: Light theme}}
extra_css: [assets/roster.css]

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

plugins:
  - search

hooks: [build/site/repository.py, build/site/index_rows.py, build/site/redirects.py, build/site/check_links.py]

nav:
  - Start:
      - Home: README.md
      - Overview: start/overview.md
      - start/quickstart.md
      - start/team.md
      - start/concepts.md
      - start/gradle.md
      - start/packages.md
      - Samples: start/samples.md
      - start/compared.md
      - glossary.md
      - 中文:
          - 简介: start/overview.zh.md
          - start/quickstart.zh.md
  - Guides:
      - guides/README.md
      - guides/console.md
      - guides/apply.md
      - guides/deleting.md
      - Command line:
          - guides/command-line.md
          - guides/pipelines.md
          - guides/run.md
          - guides/mcp.md
      - Services:
          - guides/service-discovery.md
          - guides/health-checks.md
          - guides/zero-downtime.md
          - guides/kubernetes-sync.md
          - guides/routing.md
          - guides/canary.md
          - guides/canary-on-kubernetes.md
          - guides/lanes.md
          - guides/grpc.md
          - guides/log-levels.md
      - Configuration:
          - guides/configuration.md
          - guides/validation.md
          - guides/review.md
          - guides/gray-releases.md
          - guides/rollout-analysis.md
          - guides/default-plan.md
          - guides/feature-flags.md
          - guides/secrets.md
          - guides/secret-stores.md
          - guides/environments.md
          - guides/promotion.md
          - guides/undo.md
          - guides/import-export.md
          - guides/git.md
          - guides/kubernetes-configmaps.md
      - Keys and locks:
          - guides/keys.md
          - guides/coordination.md
  - Operating:
      - Deploy:
          - operating/production.md
          - operating/install.md
          - operating/docker.md
          - operating/helm.md
          - operating/cluster.md
          - operating/load-balancer.md
          - operating/jvm.md
          - operating/tools.md
      - Maintain:
          - operating/upgrade.md
          - operating/backup.md
          - operating/monitoring.md
          - operating/notifications.md
          - operating/traces.md
      - Secure:
          - operating/security.md
          - operating/tls.md
          - operating/single-sign-on.md
          - operating/accounts.md
          - operating/encryption-keys.md
          - operating/audit-log.md
      - Integrate:
          - operating/protocols.md
          - operating/agent.md
          - operating/rendered-files.md
          - operating/data-centers.md
  - Troubleshooting:
      - operating/troubleshooting.md
      - operating/disaster-recovery.md
      - operating/recovery.md
      - operating/shared-limits.md
      - operating/mass-failure.md
      - operating/doctor.md
  - Migrating:
      - migrating/README.md
      - migrating/worked-example.md
      - migrating/eureka.md
      - migrating/consul.md
      - migrating/nacos.md
      - migrating/config-server.md
      - migrating/apollo.md
      - migrating/etcd.md
      - migrating/zookeeper.md
  - Reference:
      - reference/starter.md
      - reference/live-properties.md
      - reference/secret-stores.md
      - reference/api.md
      - reference/operations.md
      - reference/properties.md
      - reference/commands.md
      - reference/errors.md
      - reference/metrics.md
      - reference/limits.md
      - reference/changelog.md
      - Compatible protocols:
          - reference/eureka.md
          - reference/consul.md
          - reference/dns.md
          - reference/nacos.md
          - reference/config-server.md
          - reference/apollo.md
          - reference/etcd.md
          - reference/zookeeper.md
  - Internals:
      - internals/architecture.md
      - internals/code-map.md
      - internals/store.md
      - internals/replication.md
      - internals/restore.md
      - internals/starts.md
      - internals/activity.md
      - internals/faults.md
      - internals/performance.md
      - internals/decisions.md
      - internals/building.md
      - internals/recipes.md
      - internals/releasing.md
      - internals/contributing.md
      - internals/security-policy.md

extra:
  source_url: !ENV [SOURCE_URL, '']
  # Path on the site: file outside docs/.
  included:
    assets/logo.svg: admin-ui/src/main/resources/console/assets/logo.svg
    internals/contributing.md: CONTRIBUTING.md
    internals/security-policy.md: SECURITY.md
    operating/docker.md: docker/README.md
    operating/helm.md: helm/README.md
    reference/changelog.md: CHANGELOG.md
    start/overview.md: README.md
    start/overview.zh.md: README.zh.md
    start/samples.md: config-samples/README.md
