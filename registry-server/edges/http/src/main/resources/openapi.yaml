openapi: 3.1.0
info:
  title: Roster
  version: v1
  summary: Service registry and configuration center
  license: {name: Apache License 2.0, identifier: Apache-2.0}
  description: |
    Every response carries `Roster-Revision`, a revision of the store that it shows or has made, and `Request-Id`. A failed request returns
    a problem document, regardless of `Accept`; besides the problems listed
    with an operation any request may return `malformed-request` (400), `invalid-argument` (400, for a query parameter that the
    operation does not have, or that is given twice), `cross-site-request` (403, for cross-site browser requests), `not-found` (404),
    `method-not-allowed` (405, with `Allow`), `not-acceptable` (406), `body-too-slow` (408),
    `uri-too-long` (414) and `headers-too-large` (431).

    Reads return the responding member's state. A change is acknowledged once that member shows it, so a client that uses one member reads
    its own writes. `consistency=linearizable` shows every change acknowledged to any client before;
    `Roster-Min-Revision` shows at least the given revision. Lists are pinned to one revision: all pages show the same.

    JSON is strict: unknown and duplicate fields, values of another type and text after the object are rejected. Times are
    RFC 3339 in UTC, durations ISO 8601. Fields without a value are left out of responses; in requests they may be null.
servers:
  - url: /
security:
  - token: []
  - password: []
tags:
  - {name: registry, description: Services and their instances}
  - {name: configuration, description: Documents with their versions}
  - {name: environments, description: Namespaces as a whole}
  - {name: flags, description: Feature flags}
  - {name: overview, description: 'Services, configuration and coordination together'}
  - {name: watch, description: One stream of all changes}
  - {name: access, description: 'Users, groups, applications, tokens, and who may do what'}
  - {name: coordination, description: 'Sessions, and locks, elections, semaphores and barriers by them; counters and queues'}
  - {name: keys, description: 'Keys with values, the same that clients of etcd see'}
  - {name: cluster, description: The members}

paths:
  /api/v1/namespaces:
    get:
      operationId: listNamespaces
      tags: [registry, configuration]
      summary: List namespaces
      description: The names of the environments. Role reader.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The names, ordered, on one page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamespacePage'}
              example: {revision: 42, items: [default, payment]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/environments:
    get:
      operationId: listEnvironments
      tags: [environments]
      summary: List environments
      description: |
        Those in which the caller may read something. Role reader.
      parameters:
        - {name: deleted, in: query, description: Also those that the caller could undelete, schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The environments in their order, on one page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EnvironmentPage'}
              example: {revision: 42, items: [{name: staging, order: 40, production: false, copiesMayTake: [secrets]}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/environments/{environment}:
    get:
      operationId: getEnvironment
      tags: [environments]
      summary: Get an environment
      description: |
        Role reader.
      parameters:
        - $ref: '#/components/parameters/environment'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The environment
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Environment'}
              example: {name: staging, order: 40, production: false, copiesMayTake: [secrets]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/EnvironmentNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putEnvironment
      tags: [environments]
      summary: Create or change an environment
      description: |
        Role admin; changing `production` needs a global admin. Giving an environment that is in use its first expiry
        needs `confirm`, and so does creating one while a deleted one of that name, which had no expiry, could be undeleted.
      parameters:
        - $ref: '#/components/parameters/environment'
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EnvironmentSettings'}
            example: {order: 40}
      responses:
        '200':
          description: Changed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Environment'}
              example: {name: staging, order: 40, production: false, copiesMayTake: [secrets]}
        '201':
          description: Created
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Environment'}
              example: {name: staging, order: 40, production: false, copiesMayTake: [secrets]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteEnvironment
      tags: [environments]
      summary: Delete an environment
      description: |
        Revokes its tokens, removes its running instances, and denies every request for it. Role admin; a production
        environment needs a global admin.
      parameters:
        - $ref: '#/components/parameters/environment'
        - $ref: '#/components/parameters/previewDeletion'
        - $ref: '#/components/parameters/confirm'
        - {name: purge, in: query, description: 'Remove its data at once, also if it is already deleted', schema: {type: boolean, default: false}}
      responses:
        '200':
          description: What went, or would go
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deletion'}
              example: {name: pr-12, removes: ['environment pr-12 with its settings, history and grants', 3 items], instances: [], tokens: []}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/EnvironmentNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/environments/{environment}/copy:
    post:
      operationId: copyEnvironment
      tags: [environments]
      summary: Create an environment as a copy
      description: |
        The target must be new or empty, or have an expiry: then it gets only what it lacks, and the new expiry. Role
        admin in the target, and reader in the source.
      parameters:
        - $ref: '#/components/parameters/environment'
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EnvironmentCopyRequest'}
            example: {from: staging, ttl: P3D, tokens: true}
      responses:
        '200':
          description: The target existed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EnvironmentCopy'}
              example: {environment: {name: pr-12, order: 0, production: false, expiresAt: '2027-01-11T09:00:00Z', copiesMayTake: []}, existed: true, items: 3, leftOut: [], tokens: {}}
        '201':
          description: Created
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EnvironmentCopy'}
              example: {environment: {name: pr-12, order: 0, production: false, expiresAt: '2027-01-11T09:00:00Z', copiesMayTake: []}, existed: false, items: 3, leftOut: [], tokens: {}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/EnvironmentNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/environments/{environment}/undelete:
    post:
      operationId: undeleteEnvironment
      tags: [environments]
      summary: Bring a deleted environment back
      description: |
        Its tokens stay revoked. Role admin.
      parameters:
        - $ref: '#/components/parameters/environment'
      responses:
        '200':
          description: The environment
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Environment'}
              example: {name: staging, order: 40, production: false, copiesMayTake: [secrets]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/EnvironmentNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services:
    get:
      operationId: listServices
      tags: [registry]
      summary: List services
      description: Services that have an instance or are defined. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of services
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceSummaryPage'}
              example:
                revision: 42
                items: [{namespace: default, name: inventory, instances: 3, healthy: 3, protectionActive: false}]
                nextCursor: NDIgaW52ZW50b3J5
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/service-report:
    get:
      operationId: reportServices
      tags: [registry]
      summary: Get the health report of all services
      description: |
        The most severe issue of each service, with its versions, zones and subscribers. The current state is
        shown on every page: a cursor marks a position in the order, not a revision. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: contains, in: query, description: 'What the name, the owner or a version contains, ignoring case', schema: {type: string, maxLength: 200}}
        - {name: need, in: query, description: 'Whether they need attention: `on_purpose` is an intended state, such as maintenance', schema: {type: string, enum: [attention, on_purpose, well]}}
        - {name: owner, in: query, description: Their owner, schema: {type: string, maxLength: 200}}
        - {name: sort, in: query, description: 'The worst first, or by name', schema: {type: string, enum: [need, name], default: need}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
        - {name: service, in: query, description: 'Only the service of this name; may be repeated', schema: {type: array, maxItems: 100, items: {type: string}}}
      responses:
        '200':
          description: The services
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceReport'}
              example:
                namespace: default
                revision: 42
                total: 1
                before: 0
                services:
                  - name: orders
                    need: attention
                    concern:
                      kind: down
                      instances: 3
                      total: 12
                      check: readiness
                      detail: '503: connection pool exhausted'
                      since: '2026-01-31T12:00:00Z'
                      shared: [{kind: version, value: 4.13.0}]
                      text: '3 of 12 instances are down: check readiness says 503: connection pool exhausted; no other has version 4.13.0'
                    instances: 12
                    healthy: 9
                    versions: {values: 2, most: [{value: 4.12.2, count: 9}, {value: 4.13.0, count: 3}]}
                    zones: {values: 1, most: [{value: eu-1a, count: 12}]}
                    subscribers: 31
                    changedAt: '2026-01-31T12:00:00Z'
                    owner: orders-team
                needs: [{need: attention, services: 1}, {need: well, services: 14}]
                owners: {values: 1, most: [{value: orders-team, count: 1}]}
                similar: []
                unheardMembers: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}:
    get:
      operationId: getService
      tags: [registry]
      summary: Look up a service and its instances
      description: |
        All of them, or those that the parameters choose. With `If-None-Match` and `wait` the response comes when the service has
        changed, or is 304 when the wait times out; 2,000 requests may wait at a member. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/healthy'
        - $ref: '#/components/parameters/statusOf'
        - $ref: '#/components/parameters/zone'
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/versionOf'
        - $ref: '#/components/parameters/tag'
        - $ref: '#/components/parameters/filter'
        - $ref: '#/components/parameters/selector'
        - $ref: '#/components/parameters/sort'
        - $ref: '#/components/parameters/wait'
        - $ref: '#/components/parameters/ifNoneMatch'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The instances
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {description: The entity tag of the service, required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceInstances'}
              example:
                namespace: default
                service: inventory
                revision: 42
                protection: {active: false, threshold: 0.5, healthy: 1, serving: 1, expiryHeld: false}
                instances:
                  - namespace: default
                    service: inventory
                    id: 'inventory-0:8081'
                    host: 10.0.0.7
                    port: 8081
                    secure: false
                    ports: {management: 9090}
                    ttl: PT30S
                    status: up
                    statusSource: registered
                    statusSince: '2026-01-31T12:00:00Z'
                    flapping: false
                    statusChanges: 0
                    version: '1.2'
                    tags: [canary]
                    weight: 1
                    metadata: {}
                    checks: []
                    registeredAt: '2026-01-31T12:00:00Z'
                    revision: 41
        '304':
          description: The service has not changed
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ServiceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/report:
    get:
      operationId: reportService
      tags: [registry]
      summary: Get the health report of a service
      description: |
        Includes unhealthy instances, with their messages for editors, and finds a service that has lost its last instance until it
        is retired. Not for routing traffic. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The instances
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceInstances'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ServiceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/retire:
    post:
      operationId: retireService
      tags: [registry]
      summary: Retire a service that has no instance
      description: |
        The service no longer needs attention, and its definition is removed. A later registration brings it back. 409 while it has
        an instance, healthy or not. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      responses:
        '204':
          description: It is retired
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ServiceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/load-balancing:
    get:
      operationId: getLoadBalancing
      tags: [registry]
      summary: Get the traffic shares of a service
      description: |
        All callable instances with their current weights, for callers in a zone. An instance that has become healthy
        reaches its weight in ten steps, over the slow start of the service. With `zone` the instances of that zone are preferred
        as long as they carry half of the weight of those that are meant to serve there; others then have weight 0. With
        `If-None-Match` and `wait` the response comes when the table has changed, or is 304 when the wait times out. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - {name: zone, in: query, description: The zone of the callers, schema: {type: string, minLength: 1, maxLength: 63}}
        - $ref: '#/components/parameters/wait'
        - $ref: '#/components/parameters/ifNoneMatch'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The table
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {description: The entity tag of the table for this zone, required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoadBalancingTable'}
              example:
                namespace: default
                service: inventory
                revision: 42
                zone: eu-1a
                zonePreferred: true
                protection: {active: false, threshold: 0, healthy: 2, serving: 2, expiryHeld: false}
                changesAt: '2026-01-31T12:00:36Z'
                instances:
                  - {id: 'inventory-0:8081', host: 10.0.0.7, port: 8081, secure: false, ports: {}, status: up, zone: eu-1a, weight: 0.5, slowStart: true}
                  - {id: 'inventory-1:8081', host: 10.0.1.7, port: 8081, secure: false, ports: {}, status: up, zone: eu-1b, weight: 0, slowStart: false}
        '304':
          description: The table has not changed
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ServiceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/history:
    get:
      operationId: getServiceHistory
      tags: [registry]
      summary: Get the instance history of a service
      description: |
        Instances that were added, removed, or changed their status or weight. Each member keeps this in its memory, a moment after it happens; `since`
        says how far back the response is complete. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      responses:
        '200':
          description: What happened to the instances of a service
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceHistory'}
              example:
                namespace: default
                name: orders
                since: '2026-01-30T08:00:00Z'
                changes:
                  - {at: '2026-01-31T12:00:00Z', id: orders-9, kind: status, before: up, status: down, source: checked, weight: 1.0, check: readiness, detail: '503', revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/dependencies:
    get:
      operationId: listDependencies
      tags: [registry]
      summary: List dependencies between services
      description: |
        The streams of all members. A stream counts for a service if it has the token of the application of that name, if its
        subscriber is called as an instance of that service alone, or if it comes from a host of that service alone. Other streams
        count for their caller. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: service, in: query, description: 'Only the subscribers and subscriptions of this service', schema: {type: string}}
        - {name: limit, in: query, description: 'Maximum dependencies', schema: {type: integer, format: int32, minimum: 1, maximum: 10000, default: 1000}}
      responses:
        '200':
          description: The subscriptions between services
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceDependencies'}
              example:
                namespace: default
                dependencies: [{follower: checkout, registered: true, service: orders, streams: 12}]
                complete: true
                unheardMembers: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/routing:
    get:
      operationId: getServiceRouting
      tags: [registry]
      summary: Get the routing rules and lanes of a service, and the callers that do not follow them
      description: |
        The service need not exist. To change the rules, publish the configuration item that the response names. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      responses:
        '200':
          description: The rules and lanes
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceRouting'}
              example:
                item: roster.routing.inventory
                version: 3
                rules:
                  - {headers: {}, callers: [], sticky: X-User-Id, fallback: true, subsets: [{selector: version=2.0, percent: 5.0, instances: 1}, {percent: 95.0, instances: 4}]}
                lanes: []
                laneInstances: 0
                otherCallers: {namespace: default, service: inventory, revision: 42, acknowledging: 0, silent: 0, subscribers: [], unheardMembers: []}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/subscribers:
    get:
      operationId: listSubscribers
      tags: [registry]
      summary: List the streams and protocol clients that subscribe to a service
      description: |
        At any member, whether or not the service exists yet; and up to which revision each has acknowledged.
        All members are asked; those that do not respond within two seconds are named. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - {name: limit, in: query, description: 'Maximum subscribers; those that are furthest behind come first', schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
      responses:
        '200':
          description: The subscribers
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceSubscribers'}
              example:
                namespace: default
                service: inventory
                revision: 42
                acknowledging: 1
                silent: 0
                subscribers:
                  - {name: 'orders-0:8080', member: member-1, caller: orders, address: 10.0.0.9, since: '2026-01-31T12:00:00Z', connected: true, acknowledged: 41}
                unheardMembers: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/heartbeats:
    post:
      operationId: renewInstances
      tags: [registry]
      summary: Send heartbeats for many instances
      description: Renews the TTL of many instances in one request. Role application.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HeartbeatRequest'}
            example: {instances: [{service: inventory, id: 'inventory-0:8081'}, {namespace: test, service: inventory, id: i1}]}
      responses:
        '200':
          description: All instances not listed as missing were renewed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HeartbeatResult'}
              example: {missing: [{namespace: test, service: inventory, id: i1}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/instance-leases/{lease}/heartbeat:
    put:
      operationId: renewInstanceLease
      tags: [registry]
      summary: Send one heartbeat for all instances of a lease
      description: |
        Renews the instances that the caller has registered with this name in `Roster-Lease`. Register those again that
        the response does not list. The caller needs the role for each of their services. Role application.
      parameters:
        - $ref: '#/components/parameters/instanceLease'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InstanceLeaseRequest'}
            example: {digest: 9c1185a5c5e9fc54}
      responses:
        '200':
          description: The lease was renewed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceLease'}
              example: {digest: 4e07408562bedb8b, count: 1, instances: [{namespace: default, service: inventory, id: i1}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceLeaseNotFound'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/instance-leases/{lease}:
    delete:
      operationId: endInstanceLease
      tags: [registry]
      summary: Deregister all instances of a lease
      description: Removes them in batches; repeat the request after an error. Role application.
      parameters:
        - $ref: '#/components/parameters/instanceLease'
      responses:
        '204':
          description: The instances are removed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceLeaseNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/definition:
    get:
      operationId: getServiceDefinition
      tags: [registry]
      summary: Get a service definition
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The definition
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceDefinition'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ServiceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: defineService
      tags: [registry]
      summary: Define a service, or replace its definition
      description: A service needs no definition; it exists while it has an instance or is defined. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ServiceDefinitionRequest'}
            example: {protectionThreshold: 0.5, owner: team-stock@example.com, persistent: true, metadata: {tier: gold}, selectors: {blue: metadata.track == blue}}
      responses:
        '200':
          description: It was defined before
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceDefinition'}
        '201':
          description: It is defined now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceDefinition'}
              example: {namespace: default, service: inventory, protectionThreshold: 0.5, owner: team-stock@example.com, persistent: true, metadata: {tier: gold}, selectors: {blue: metadata.track == blue}, definedBy: ann, definedAt: '2026-01-31T12:00:00Z', revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: undefineService
      tags: [registry]
      summary: Delete a service definition
      description: The service stays as long as it has an instance. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      responses:
        '204':
          description: It is not defined any more
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ServiceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances:
    get:
      operationId: listInstances
      tags: [registry]
      summary: List the instances of a service
      description: All pages show one revision; they need the same parameters. Unhealthy instances are included, except with `healthy=true`. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/healthy'
        - $ref: '#/components/parameters/statusOf'
        - $ref: '#/components/parameters/zone'
        - $ref: '#/components/parameters/cluster'
        - $ref: '#/components/parameters/versionOf'
        - $ref: '#/components/parameters/tag'
        - $ref: '#/components/parameters/filter'
        - $ref: '#/components/parameters/selector'
        - $ref: '#/components/parameters/sort'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of instances
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstancePage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ServiceNotFound'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}:
    put:
      operationId: registerInstance
      tags: [registry]
      summary: Register an instance, or replace it
      description: |
        The instance lives as long as its heartbeats come; without one for its time to live it is gone within a second.
        A service may have 10,000 instances. A persistent instance lives until it is removed. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - name: Roster-Lease
          in: header
          description: A lease to share with the caller's other instances of the same TTL. The registration creates or renews it
          schema: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InstanceRegistration'}
            example: {host: 10.0.0.7, port: 8081, ttl: PT30S, zone: eu-1a, version: '1.2', tags: [canary], metadata: {team: stock}}
      responses:
        '200':
          description: An instance of this id was replaced
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}, Roster-Lease: {$ref: '#/components/headers/Roster-Lease'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Instance'}
        '201':
          description: The instance is new
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}, Roster-Lease: {$ref: '#/components/headers/Roster-Lease'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Instance'}
              example:
                namespace: default
                service: inventory
                id: 'inventory-0:8081'
                host: 10.0.0.7
                port: 8081
                secure: false
                ports: {}
                ttl: PT30S
                status: up
                statusSource: registered
                statusSince: '2026-01-31T12:00:00Z'
                flapping: false
                statusChanges: 0
                zone: eu-1a
                version: '1.2'
                tags: [canary]
                weight: 1
                metadata: {team: stock}
                checks: []
                registeredAt: '2026-01-31T12:00:00Z'
                revision: 42
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: getInstance
      tags: [registry]
      summary: Get an instance
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The instance
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Instance'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deregisterInstance
      tags: [registry]
      summary: Deregister an instance
      description: Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - name: Roster-Lease
          in: header
          description: Removes the instance only if this lease of the caller holds it
          schema: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$'}
      responses:
        '204':
          description: It is removed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/override:
    put:
      operationId: overrideInstance
      tags: [registry]
      summary: Set an operator override on an instance
      description: Overrides what the instance and its checks report, and replaces an earlier override. A drain or weight also applies when the instance registers again, for up to a day after it has gone; the rest ends with the instance. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OverrideRequest'}
            example: {status: draining, reason: ticket 4711}
      responses:
        '200':
          description: The instance before and after
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: releaseInstance
      tags: [registry]
      summary: Remove the override of an instance
      description: Does nothing if there is no override. Also lifts what is remembered for an instance that has gone. Role editor.
      parameters:
        - {name: only, in: query, description: 'Removes only this part, and keeps the rest', schema: {type: string, enum: [status, weight]}}
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      responses:
        '200':
          description: The instance before and after
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/status:
    put:
      operationId: sayStatus
      tags: [registry]
      summary: Report the status of an instance
      description: |
        Replaces the status of its registration, such as `starting` by `up` when it is ready. Overrides and checks still apply. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StatusRequest'}
            example: {status: up}
      responses:
        '200':
          description: The instance
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Instance'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/log-levels:
    get:
      operationId: listServiceLogLevels
      tags: [registry]
      summary: List the temporary log levels of a service
      description: |
        Also those of single instances, and whether the caller may set one. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The temporary log levels of the service and its instances
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceLogLevels'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: setServiceLogLevel
      tags: [registry]
      summary: Set a temporary log level on all instances of a service
      description: |
        Instances that start while it lasts get it too. It replaces all earlier levels of the same logger.
        409 if the service has instances and none accepts it, or a limit is reached. Denied to applications. In a namespace
        that requires review, only its admins may. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LogLevelRequest'}
            example: {logger: com.shop, level: DEBUG, duration: PT15M, reason: ticket 4711}
      responses:
        '200':
          description: The temporary log levels of the service and its instances
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceLogLevels'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/log-levels/{logger}:
    delete:
      operationId: endServiceLogLevel
      tags: [registry]
      summary: End the temporary log level of a service early
      description: |
        A later level of a single instance stays. Does nothing if the logger has none. Denied to applications. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - {name: logger, in: path, required: true, description: 'A logger, a logger group or ROOT', schema: {type: string}, example: com.shop}
      responses:
        '200':
          description: The temporary log levels of the service and its instances
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceLogLevels'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/log-levels:
    get:
      operationId: listLogLevels
      tags: [registry]
      summary: List the temporary log levels of an instance
      description: |
        Also says whether the instance accepts them. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The temporary log levels of the instance
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceLogLevels'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: setLogLevel
      tags: [registry]
      summary: Set a temporary log level on an instance
      description: |
        Replaces an earlier level of the same logger. It is `pending` until the instance confirms it, and the instance ends it by its own
        clock. 409 if the instance has opted out, does not support it, or a limit is reached. Denied to applications. In a namespace
        that requires review, only its admins may. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LogLevelRequest'}
            example: {logger: com.shop, level: DEBUG, duration: PT15M, reason: ticket 4711}
      responses:
        '200':
          description: The temporary log levels of the instance
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceLogLevels'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/log-levels/{logger}:
    delete:
      operationId: endLogLevel
      tags: [registry]
      summary: End a temporary log level early
      description: |
        It is `ending` until the instance confirms. Does nothing if the logger has none. Denied to applications. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - {name: logger, in: path, required: true, description: 'A logger, a logger group or ROOT', schema: {type: string}, example: com.shop}
      responses:
        '200':
          description: The temporary log levels of the instance
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceLogLevels'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/log-level-report:
    put:
      operationId: reportLogLevels
      tags: [registry]
      summary: Confirm temporary log levels
      description: |
        An instance reports what it has done with the levels that its stream delivered. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LogLevelReportRequest'}
            example: {levels: [{id: 5f1c09ab77d2e410, state: active}]}
      responses:
        '200':
          description: The temporary log levels of the instance
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceLogLevels'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/call-reports:
    post:
      operationId: reportCalls
      tags: [registry]
      summary: Report the calls that an application has made
      description: |
        The path names the calling service. The counts stay in the memory of this member. Services that the caller may not read are
        ignored, and in `calls` also those that do not exist. Do not repeat a report. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CallReportRequest'}
            example: {calls: [{service: inventory, version: '2.0', errors: 1, latencies: [0, 0, 12, 30, 2]}]}
      responses:
        '204':
          description: The calls are counted
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/request-reports:
    post:
      operationId: reportServedRequests
      tags: [registry]
      summary: Report the requests that an instance has served
      description: |
        Gray releases, canaries and publications are judged by these reports. They stay in the memory of this member. Items that the
        caller may not read are ignored. Do not repeat a report. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RequestReportRequest'}
            example: {instance: orders-1, version: '2.0', items: {default/orders: 7}, period: PT1S, errors: 1, latencies: [0, 0, 12, 30, 2]}
      responses:
        '200':
          description: The requests are counted
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RequestReportResult'}
              example: {interval: PT10S}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/calls:
    get:
      operationId: getServiceCalls
      tags: [registry]
      summary: Get the calls of a service by version
      description: |
        Calls, errors and latency of the last 15 minutes, summed over all members. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      responses:
        '200':
          description: The reported calls
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceCalls'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/canary:
    get:
      operationId: getCanary
      tags: [registry]
      summary: Get the progress of a canary
      description: |
        A canary starts about a second after the item `roster.routing.<service>` is published with a `canary` section. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The progress
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CanaryStatus'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/CanaryNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/canary/actions:
    post:
      operationId: actOnCanary
      tags: [registry]
      summary: Promote, roll back or restart a canary
      description: |
        Needs the right to edit the item `roster.routing.<service>`. In a namespace that requires review, only its admins may promote.
        409 if the canary is of another version. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CanaryActionRequest'}
            example: {action: roll_back, version: '2.0'}
      responses:
        '204':
          description: The change is stored
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/CanaryNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/unhealthy:
    put:
      operationId: reportUnhealthy
      tags: [registry]
      summary: Report an instance as unhealthy
      description: |
        Replaces its registration by a record that operators see as `down`. Lookups, streams and protocols offer it, as `warning`, only
        while its service has no healthy instance. The record ends with its time to live, a registration or a deregistration. 409 while
        the instance is registered as `up` or `warning`, unless `replaces` is its revision. Role application.
      parameters:
        - {name: replaces, in: query, description: The revision of the healthy registration to replace, schema: {type: integer, format: int64, default: 0}}
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UnhealthyRequest'}
            example: {registration: {host: 10.0.0.7, port: 8081}, failing: [{name: db, message: Connection refused}]}
      responses:
        '200':
          description: The instance
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Instance'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/unhealthy/heartbeat:
    put:
      operationId: renewUnhealthy
      tags: [registry]
      summary: Renew the record of an unhealthy instance
      description: |
        Writes nothing. After a 404, report the instance again. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      responses:
        '204':
          description: The record has its full time to live again
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/connection/heartbeat:
    put:
      operationId: reportReconnecting
      tags: [registry]
      summary: Report that an instance runs while it has no stream
      description: |
        For a client that has closed a stream with `Roster-Instance`, and needs longer than a moment for the next. Only `hold` renews the TTL.
        Does nothing if the instance is not registered. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - {name: hold, in: query, description: 'With `true`, the member renews the instance for the next 30 seconds, unless it shares its lease. An agent sends it when it stops.', schema: {type: boolean, default: false}}
      responses:
        '204':
          description: Noted
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/connection:
    delete:
      operationId: reportConnectionClosed
      tags: [registry]
      summary: Report that the stream of an instance has closed
      description: |
        Agents send it. Unless the instance reconnects within a second, it is no longer offered.
        Does nothing if the instance is not registered. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      responses:
        '204':
          description: Noted
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/report:
    put:
      operationId: putInstanceReport
      tags: [registry]
      summary: Report the health, lookups and imports of an instance
      description: |
        Replaces the report, and writes nothing if it is unchanged. It has no effect on traffic. It ends with the registration or the
        unhealthy record, so send it again after each of those. Only for instances of this API with a time to live. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InstanceReportRequest'}
            example:
              health: {status: DOWN, components: [{path: db, status: DOWN, reason: Connection refused, ignored: false}], omitted: 0}
              lookups: {services: [billing], omitted: 0}
      responses:
        '204':
          description: The report is stored
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: getInstanceReport
      tags: [registry]
      summary: Get the report of an instance
      description: |
        An empty object if it has sent no report. Reasons are returned to editors of the service only. Services and items that the
        caller may not read are counted as omitted. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The report
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InstanceReport'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/drain:
    post:
      operationId: drainInstance
      tags: [registry]
      summary: Drain an instance and wait for its subscribers
      description: |
        The instance is `draining` from now on. The response comes when all acknowledging subscribers on all members have confirmed that, or
        when the wait times out; the instance stays draining in
        either case, and the request may be repeated to wait on. By the instance itself it replaces the status of its registration, and
        its next registration ends it; with `override`, which needs role editor, it overrides the instance's own status until the override
        is removed. 200 requests may wait at a member. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - {name: wait, in: query, description: 'How long to wait at most, PT0S to PT25S', schema: {type: string, format: duration, default: PT10S}}
        - {name: override, in: query, description: Whether to drain with an operator override, schema: {type: boolean, default: false}}
        - {name: reason, in: query, description: 'Why; with `override` only', schema: {type: string, maxLength: 200}}
      responses:
        '200':
          description: The instance is draining
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DrainResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/instances/actions:
    post:
      operationId: changeInstances
      tags: [registry]
      summary: Apply a bulk action to instances
      description: |
        `amend` adds to an existing override; `override` replaces it. So amending the weight of an instance leaves it draining.

        A filter consists of comparisons, joined by `and`, `or`, `not` and parentheses: `zone == "a"`, `zone != "a"`, `version like "1.*"`
        of service, id, host, port, status, zone, cluster, version, `metadata.name` or `metadata["a name"]`; `"canary" in tags`; `healthy`,
        `secure`, `persistent`. It may choose 10,000 instances. They are changed in parts of up to 250, each atomically. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BulkRequest'}
            example: {filter: 'service == orders and zone == "eu-1a"', action: override, override: {weight: 0, reason: zone is slow}, preview: true}
      responses:
        '200':
          description: The instances before and after
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/overrides:
    get:
      operationId: listOverrides
      tags: [registry]
      summary: List the drains and weights of a service
      description: Includes those of instances that have gone within the last day. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The overrides, ordered by id, on one page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RememberedOverridePage'}
              example: {revision: 42, items: [{id: orders-1, host: 10.0.0.7, hostName: vm-7, override: {status: draining, metadata: {}, reason: bad disk, by: ann, at: '2026-01-31T12:00:00Z'}}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/hosts/{host}/namespaces:
    get:
      operationId: listHostNamespaces
      tags: [registry]
      summary: List the namespaces that use a host
      description: Those with instances on the host, or that have it in maintenance, as far as the caller may read them. Role reader in any namespace.
      parameters:
        - $ref: '#/components/parameters/host'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The namespaces, ordered, on one page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HostNamespacePage'}
              example: {revision: 42, items: [{namespace: production, instances: 3, inMaintenance: false}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/maintenance:
    get:
      operationId: listMaintenance
      tags: [registry]
      summary: List hosts in maintenance
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The hosts, ordered, on one page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HostMaintenancePage'}
              example: {revision: 42, items: [{host: 10.0.0.7, reason: new disk, by: ann, at: '2026-01-31T12:00:00Z'}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/maintenance/{host}:
    put:
      operationId: beginMaintenance
      tags: [registry]
      summary: Start maintenance of a host
      description: All instances on it, and those that are registered later, are `out_of_service` until it ends. A namespace may have 1,000 such hosts. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/host'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MaintenanceRequest'}
            example: {reason: new disk}
      responses:
        '200':
          description: The instances before and after
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: endMaintenance
      tags: [registry]
      summary: End maintenance of a host
      description: Nothing happens when it is not in maintenance. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/host'
      responses:
        '200':
          description: The instances before and after
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/checks/{check}:
    put:
      operationId: reportCheck
      tags: [registry]
      summary: Report the result of a health check
      description: |
        For checks with a time to live: the report holds for that long, then the check is critical. Only a change of status is written. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
        - $ref: '#/components/parameters/check'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CheckReportRequest'}
            example: {status: warning, output: disk 90 % full}
      responses:
        '204':
          description: It is noted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/CheckNotFound'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/instances/{id}/heartbeat:
    put:
      operationId: renewInstance
      tags: [registry]
      summary: Send a heartbeat
      description: Three heartbeats in each time to live are usual. After 404 register again. An instance in a shared lease moves to a lease of its own. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/id'
      responses:
        '204':
          description: It lives on
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/InstanceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/maintenance/{host}/preview:
    get:
      operationId: previewMaintenance
      tags: [registry]
      summary: Preview maintenance of a host
      description: |
        No instance is changed. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/host'
        - {name: end, in: query, description: 'Whether the end of the maintenance is meant', schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: What maintenance of a host would change
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BulkResult'}
              example:
                revision: 42
                preview: true
                changes: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs:
    get:
      operationId: listConfigs
      tags: [configuration]
      summary: List configuration items
      description: Items that exist; deleted ones are not among them. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
        - {name: deleted, in: query, description: 'List deleted items instead, each with the version, time and author of its deletion', schema: {type: boolean, default: false}}
      responses:
        '200':
          description: A page of items
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigSummaryPage'}
              example:
                revision: 42
                items:
                  - namespace: default
                    name: orders
                    format: yaml
                    version: 3
                    contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                    publishedAt: '2026-01-31T12:00:00Z'
                    publishedBy: ann
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}:
    put:
      operationId: publishConfig
      tags: [configuration]
      summary: Publish a document as the next version of an item
      description: |
        Changing an existing item requires its current version in `If-Match`; without it the response is 428,
        with another version 412, both with `currentVersion`. A new item needs no header; `If-None-Match: *` makes sure that
        it is new. A document that its format does not allow, or with which no Spring Boot application starts, is rejected with line
        and column; `hints` list text that applications may interpret unexpectedly. After a deletion the version numbers go on. The last 100
        versions of an item are kept, or as many as the history policy says. Role editor.

        With `application/json` and no `format` parameter, the body is a `PublishRequest` and there is no query. With any other media
        type except multipart, or none, the body is the raw document. It must not be empty. If it looks like a `PublishRequest`, the
        response is 415 unless `format` is `json` or `text`.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/ifMatch'
        - name: If-None-Match
          in: header
          description: '`*`: only if the item does not exist; entity tags: only if none of them is that of the current version'
          schema: {type: string}
          example: '*'
        - name: format
          in: query
          description: Format of a raw document. Defaults to that of the media type, the current version or the name's extension, then to yaml
          schema: {type: string, enum: [yaml, properties, json, toml, xml, text]}
        - name: encoding
          in: query
          description: Encoding of a raw document that has no byte-order mark and is not UTF-8. Defaults to the media type's charset
          schema: {type: string}
        - {name: comment, in: query, description: Comment on a raw document, schema: {type: string, maxLength: 500}}
        - name: emergency
          in: query
          description: Why a raw document cannot wait for review; for admins of the namespace
          schema: {type: string, maxLength: 200}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublishRequest'}
            example: {format: yaml, content: "greeting: Hello\n", comment: friendlier}
          text/plain:
            schema: {type: string}
      responses:
        '200':
          description: The next version of an item that existed
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublishedConfig'}
              example:
                namespace: default
                name: orders
                format: yaml
                content: "greeting: Hello again\n"
                version: 2
                contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                publishedAt: '2026-01-31T12:00:00Z'
                publishedBy: ann
                revision: 42
        '201':
          description: The item is new
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublishedConfig'}
              example:
                namespace: default
                name: orders
                format: yaml
                content: "greeting: Hello\n"
                version: 1
                contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                comment: friendlier
                publishedAt: '2026-01-31T12:00:00Z'
                publishedBy: ann
                revision: 42
                hints:
                  - line: 4
                    column: 1
                    problem: 'spring.profiles.active has no effect here: applications read it before they ask for items'
                    expected: the same in the application's own files or environment
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: getConfig
      tags: [configuration]
      summary: Get the current version of an item
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/instance'
        - name: address
          in: query
          description: 'Its IP address, by default where the request comes from, if the client identifies itself'
          schema: {type: string}
          example: 10.0.0.7
        - $ref: '#/components/parameters/label'
        - name: at
          in: query
          description: Read what all clients had at this time. Fails with 404 if the history no longer reaches back so far
          schema: {type: string, format: date-time}
        - {name: raw, in: query, description: Whether the response is only the document as plain text, schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/secrets'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
        - $ref: '#/components/parameters/ifNoneMatch'
      responses:
        '200':
          description: The item
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigItem'}
              example:
                namespace: default
                name: orders
                format: yaml
                content: "greeting: Hello again\n"
                version: 2
                contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                publishedAt: '2026-01-31T12:00:00Z'
                publishedBy: ann
                revision: 42
            text/plain:
              schema: {type: string}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteConfig
      tags: [configuration]
      summary: Delete an item
      description: |
        Needs `If-Match`, except for a preview. The deletion is a version of its own, without content; the history stays while the
        item can be brought back. An item that running instances use needs `confirm`. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/previewDeletion'
        - $ref: '#/components/parameters/confirm'
      responses:
        '200':
          description: The preview
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deletion'}
              example: {name: orders, removes: [item default/orders], instances: [orders/orders-1], tokens: [], restorableUntil: '2026-02-28T12:00:00Z'}
        '204':
          description: It is deleted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/rollback:
    post:
      operationId: rollBackConfig
      tags: [configuration]
      summary: Roll an item back to an earlier version
      description: Needs `If-Match`. Creates a new version. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RollbackRequest'}
            example: {toVersion: 2, comment: 3 was wrong}
      responses:
        '200':
          description: The new version
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublishedConfig'}
              example:
                namespace: default
                name: orders
                format: yaml
                content: "greeting: Hello\n"
                version: 3
                contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                comment: 2 was wrong
                publishedAt: '2026-01-31T12:00:00Z'
                publishedBy: ann
                revision: 44
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/versions:
    get:
      operationId: listConfigVersions
      tags: [configuration]
      summary: List the versions of an item, newest first
      description: Also after the item was deleted. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - {name: undos, in: query, description: 'Whether to set `undoneBy`, for which the server compares the versions', schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of versions, without content
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigVersionPage'}
              example:
                revision: 42
                items:
                  - version: 3
                    action: rolled_back
                    format: yaml
                    contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                    restoredVersion: 1
                    comment: 2 was wrong
                    publishedAt: '2026-01-31T12:00:00Z'
                    publishedBy: ann
                    revision: 42
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/versions/{version}:
    get:
      operationId: getConfigVersion
      tags: [configuration]
      summary: Get a version of an item
      description: Also after the item was deleted; a version that records a deletion has no content. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/version'
        - $ref: '#/components/parameters/secrets'
        - {name: restored, in: query, description: 'As a rollback would restore it, with the current secrets and disabled flags', schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
        - $ref: '#/components/parameters/ifNoneMatch'
      responses:
        '200':
          description: The item as it was
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigItem'}
              example:
                namespace: default
                name: orders
                format: yaml
                content: "greeting: Hello\n"
                version: 1
                contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                comment: friendlier
                publishedAt: '2026-01-31T12:00:00Z'
                publishedBy: ann
                revision: 42
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/undelete:
    post:
      operationId: undeleteConfig
      tags: [configuration]
      summary: Restore a deleted item
      description: |
        Needs `If-Match` with the version that records the deletion, which is the newest of its history. Creates a new version. Role
        editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UndeleteRequest'}
            example:
              comment: deleted by mistake
      responses:
        '200':
          description: The new version
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigItem'}
              example:
                namespace: default
                name: orders
                format: yaml
                content: "greeting: Hello\n"
                version: 5
                contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                publishedAt: '2026-01-31T12:00:00Z'
                publishedBy: ann
                revision: 46
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-changes:
    post:
      operationId: changeConfigs
      tags: [configuration]
      summary: Change many items atomically
      description: |
        All changes are made at one revision, and watchers receive them together. Each names the version that its author
        has seen: `expectedVersion`, where 0 says that the item must not exist. If one is rejected nothing is changed. At most 200
        changes, each of another item, with at most 1.5 MiB of content together. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: If-Match, in: header, description: '`*` says that the author has not read the expected versions, so disabled flags stay disabled', schema: {type: string}}
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChangesRequest'}
            example:
              changes:
                - {name: orders, action: publish, expectedVersion: 3, format: yaml, content: "greeting: Hello\n"}
                - {name: orders-test, action: delete, expectedVersion: 1}
      responses:
        '200':
          description: The versions that were made, in the order of the request
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigChanges'}
              example:
                revision: 42
                changes:
                  - name: orders
                    version:
                      version: 4
                      action: published
                      format: yaml
                      contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                      publishedAt: '2026-01-31T12:00:00Z'
                      publishedBy: ann
                      revision: 42
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-changes/preview:
    post:
      operationId: previewConfigChanges
      tags: [configuration]
      summary: Preview changes of items
      description: |
        Makes the same decision as `changeConfigs`, with the same errors, and changes nothing. It does not call a Git repository.
        Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/compareSecrets'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigChangesRequest'}
            example:
              changes:
                - {name: orders, action: publish, expectedVersion: 3, format: yaml, content: "greeting: Hello\n"}
      responses:
        '200':
          description: What would be published
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigPreview'}
              example:
                changes:
                  - {name: orders, baseVersion: 3, version: 4, deleted: false, before: "greeting: Hi\n", after: "greeting: Hello\n"}
                rejections: []
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-undos:
    post:
      operationId: undoConfigs
      tags: [configuration]
      summary: Revert a change set or a version, or restore to a time
      description: |
        One atomic change over configuration, flags and routing. A revert keeps later edits to other properties. Current secrets and
        disabled flags stay as they are, unless the request says otherwise. Where review is required, it requests the review of a
        change set, unless `emergency` gives a reason. Role editor on the items that change, or on call for them.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UndoRequest'}
            example: {application: orders, at: '2026-01-31T14:05:00Z', preview: true}
      responses:
        '200':
          description: What was undone, or would be
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UndoResult'}
              example:
                revision: 42
                review: false
                changes:
                  - {name: orders, baseVersion: 4, version: 5, deleted: false, before: "greeting: Hello\n", after: "greeting: Hi\n"}
                conflicts: []
                kept: []
                rejections: []
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-imports:
    post:
      operationId: importConfigs
      tags: [configuration]
      summary: Import an archive atomically
      description: |
        The body is a zip that Roster, Nacos or Apollo has exported, a zip of a folder such as a Git working tree or a project, one
        `file`, or the JSON of `consul kv export`. It is read wholly first; then all changes are made by one transaction, at one revision. With `preview`
        nothing is changed, and the response says what would be. At most 32 MiB packed and 64 MiB unpacked, 20,000 entries, 10,000
        items with 32 MiB of content together that change. An entry that could do harm (a path that leads out of the archive, a
        symbolic link, one that unpacks to more than it declares, a path twice) is malformed. The response says what each entry was
        taken for, and in which encoding; what cannot be found out is asked for (400). One at a time on each member (409). Role
        editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: id
          in: query
          description: What to call it for `GET …/config-imports/{id}`; 1 to 64 of `A-Z a-z 0-9 . _ -`
          schema: {type: string, maxLength: 64}
        - name: source
          in: query
          description: The system that exported the archive; detected if omitted
          schema: {type: string, enum: [roster, nacos, apollo, consul, files]}
        - name: format
          in: query
          description: Format of documents without an extension or a description, such as Consul values
          schema: {type: string, enum: [yaml, properties, json, toml, xml, text]}
        - name: encoding
          in: query
          description: The encoding of files that have no byte-order mark and are not UTF-8; without it they are malformed
          schema: {type: string, maxLength: 64}
          example: windows-1252
        - name: conflict
          in: query
          description: >-
            How to handle existing items with different content: `fail` imports nothing (409), `skip` leaves them,
            `new_version` publishes what is imported as the next version, `overwrite` does so and forgets the versions before
          schema: {type: string, enum: [fail, skip, new_version, overwrite], default: fail}
        - name: preview
          in: query
          description: Whether to only preview the changes
          schema: {type: boolean, default: false}
        - name: documentsOf
          in: query
          description: In a preview, return the documents of this item only, whatever their size
          schema: {type: string}
        - name: skipMalformed
          in: query
          description: Whether to import the rest when entries are malformed; otherwise nothing is imported (400)
          schema: {type: boolean, default: false}
        - name: keepExtensions
          in: query
          description: Whether extensions of files stay part of the names of items
          schema: {type: boolean, default: false}
        - name: keepFolder
          in: query
          description: Whether a single top-level folder is kept in item names; detected if omitted
          schema: {type: boolean}
        - name: environment
          in: query
          description: Which environment of an export of Apollo; needed if it has several
          schema: {type: string, maxLength: 64}
          example: PRO
        - name: prefix
          in: query
          description: The prefix of the keys to import from a Consul export
          schema: {type: string, default: config}
        - name: dataKey
          in: query
          description: The last segment of Consul keys that hold documents; `data` if omitted
          schema: {type: string, maxLength: 128}
        - name: searchPaths
          in: query
          description: >-
            Where a tree of Spring Cloud Config has its files beside the top, as its property `search-paths` says it: folders
            with `{application}`, `{profile}` and `{label}`, separated by commas
          schema: {type: string, maxLength: 512}
          example: '{application}'
        - name: label
          in: query
          description: The label of such a tree to take, if it has folders for labels
          schema: {type: string}
        - name: folder
          in: query
          description: >-
            The folder that the files are from, as a path from the top of their repository, which is `.`. It tells
            `orders/application.yml` from the shared item
          schema: {type: string}
        - name: file
          in: query
          description: The name of the body, if it is a single file
          schema: {type: string}
        - name: comment
          in: query
          description: Comment of the versions
          schema: {type: string, maxLength: 500}
        - name: changeSet
          in: query
          description: >-
            Title of a change set. Nothing is published then: what would change becomes its drafts, also where the namespace requires
            review. The limits of a change set hold, details of items are left out, and `overwrite` is rejected
          schema: {type: string, maxLength: 200}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What was done, or would be
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigImportReport'}
              example:
                namespace: shop
                source: nacos
                recognizedBy: the file .metadata.yml
                preview: false
                revision: 42
                created: 1
                changed: 0
                unchanged: 0
                skipped: 0
                conflicting: 0
                malformed: 0
                ignored: 1
                items:
                  - entry: DEFAULT_GROUP/orders.yaml
                    name: orders
                    outcome: created
                    format: yaml
                    encoding: UTF-8
                    takenFor: data id orders.yaml of the group DEFAULT_GROUP
                    version: 1
                  - {entry: .metadata.yml, outcome: ignored, takenFor: describes others}
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-files:
    post:
      operationId: readConfigFiles
      tags: [configuration]
      summary: Find the items of files
      description: |
        Reads a zip as an import does, and returns the item, format and text of each document, for a check or a publication. In a
        namespace that follows Git, the names are those of Git sync. Changes nothing. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: folder
          in: query
          description: >-
            The folder that the files are from, as a path from the top of their repository, which is `.`. It tells
            `orders/application.yml` from the shared item
          schema: {type: string}
        - name: selected
          in: query
          description: Whether the files were named one by one, so that their folder may have others
          schema: {type: boolean, default: false}
        - name: item
          in: query
          description: The item of the files; found by their names if omitted
          schema: {type: string}
        - name: format
          in: query
          description: The format of selected files; by their extension or their item if omitted
          schema: {type: string, enum: [yaml, properties, json, toml, xml, text]}
        - name: encoding
          in: query
          description: The encoding of files that have no byte-order mark and are not UTF-8
          schema: {type: string, maxLength: 64}
        - name: keepExtensions
          in: query
          description: Whether extensions of files stay part of the names of items
          schema: {type: boolean, default: false}
        - name: keepFolder
          in: query
          description: Whether the folder around the files is an application's; detected if omitted
          schema: {type: boolean}
        - name: searchPaths
          in: query
          description: The search paths of a tree of Spring Cloud Config, as for an import
          schema: {type: string, maxLength: 512}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The documents, and the entries that give none
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigFileList'}
              example:
                documents:
                  - {entry: application.yml, item: orders, format: yaml, content: 'retries: 3', labels: {file: orders/application.yml}}
                rest:
                  - {entry: README.md, outcome: ignored, takenFor: no extension of a document}
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-reads:
    post:
      operationId: readConfigBatch
      tags: [configuration]
      summary: Read and check many items
      description: |
        Responds to each read as its operation does. These are allowed: `getConfig`, `listConfigVersions`, `getConfigVersion`,
        `listGrayReleases`, `getGrayRelease`, `getDraft`, `listItemClients`, `listItemProtocolClients`, `getConfigAdoption`,
        `reportService`, `getInstanceReport`, `checkConfig` and `readConfigFiles`.
        The reads may see different revisions. The results end early after 32 MiB, or before a read that failed with 429 or 5xx; send the other reads again. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigReadsRequest'}
            example:
              reads:
                - {method: GET, target: /configs/orders/gray-releases}
      responses:
        '200':
          description: The results of the first reads, in order, and at least one
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigReadResults'}
              example:
                results:
                  - body: {revision: 42, items: []}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-labels:
    post:
      operationId: addConfigLabels
      tags: [configuration]
      summary: Add labels to many items
      description: |
        Other labels and details stay. The items are changed in order, and a failure leaves the earlier ones changed. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigLabelsRequest'}
            example:
              items: {orders: {file: orders/application.yml}}
      responses:
        '204':
          description: All items have the labels
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/config-imports/{id}:
    get:
      operationId: getConfigImport
      tags: [configuration]
      summary: Get the progress of an import
      description: |
        Available from the member that runs it, for its last 100 imports that were given an id. Role reader.
      parameters:
        - name: id
          in: path
          required: true
          description: The id that the caller gave the import
          schema: {type: string}
          example: move-from-nacos
      responses:
        '200':
          description: The progress or result
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigImportRun'}
              example: {id: move-from-nacos, phase: storing, done: 12, total: 40, updatedAt: '2026-01-31T12:00:00Z'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ImportNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-metadata/{application}:
    post:
      operationId: setConfigMetadata
      tags: [configuration]
      summary: Upload the property metadata of an application
      description: |
        The body is a `spring-configuration-metadata.json`. From then on items of the application (`orders` and
        `orders-production` of `orders`) are checked against it: unknown properties under a known prefix, values
        of the wrong type, deprecated and removed properties. At most 2 MiB, and 20,000 properties of an application. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: path
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
        - name: append
          in: query
          description: Whether it is added to what is known, as the metadata of another library
          schema: {type: boolean, default: false}
        - name: refuse
          in: query
          description: Whether documents with faults are rejected; otherwise only the check reports them
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What is known now
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigMetadata'}
              example: {application: orders, number: 1, properties: 1843, refuse: false}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: getConfigMetadata
      tags: [configuration]
      summary: Get the property metadata of an application
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: path
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
      responses:
        '200':
          description: What is uploaded and what the application has supplied
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigMetadata'}
              example: {application: orders, number: 1, properties: 1843, refuse: false}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeConfigMetadata
      tags: [configuration]
      summary: Remove the uploaded metadata of an application
      description: Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: path
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
      responses:
        '204':
          description: It is removed
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-metadata/{application}/supplied:
    post:
      operationId: offerConfigMetadata
      tags: [configuration]
      summary: Supply the metadata manifest of a build
      description: |
        The starter calls this when the application is ready, and then sends the files that are missing. A manifest that adds nothing
        causes no write and no audit entry. The last 5 builds are kept. Supplied metadata is kept apart from uploaded metadata, and only
        warns unless an admin says otherwise. `conflict` means that a quota is used up. Role application on the service of that name,
        and the right to read its item.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: path
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataManifestRequest'}
            example: {files: [5e55316047143f1f3c2cb1e685a359f4f86e710031219407eee573b3c87672ab], names: [invoice.footer]}
      responses:
        '200':
          description: The files that the namespace lacks
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MissingMetadata'}
              example: {files: [5e55316047143f1f3c2cb1e685a359f4f86e710031219407eee573b3c87672ab]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeSuppliedConfigMetadata
      tags: [configuration]
      summary: Remove the metadata that an application has supplied
      description: |
        The next instance that starts supplies it again. If it rejects documents, that ends too, which only an admin may do. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: path
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
      responses:
        '204':
          description: It is removed
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-metadata/{application}/supplied/files:
    post:
      operationId: supplyConfigMetadataFile
      tags: [configuration]
      summary: Supply a metadata file
      description: |
        The body is a `spring-configuration-metadata.json` of at most 2 MiB. The server computes its SHA-256, which a manifest of the
        application must name, and stores it once in the namespace. `conflict` means that a quota is used up. Role application on the
        service of that name, and the right to read its item.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: path
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '204':
          description: The namespace has the file
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-metadata/{application}/supplied/policy:
    put:
      operationId: setConfigMetadataPolicy
      tags: [configuration]
      summary: Set whether supplied metadata rejects documents
      description: |
        Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: path
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MetadataPolicyRequest'}
            example: {refuse: false}
      responses:
        '204':
          description: It is set
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/details:
    get:
      operationId: getConfigDetails
      tags: [configuration]
      summary: Get labels, owner and description of an item
      description: |
        They belong to the name: they are there before the first version and stay when the item is deleted. `ETag` is their
        number once they were set. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
      responses:
        '200':
          description: The details of the item
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigDetails'}
              example: {labels: {team: shop}, owner: team-shop@example.com, description: Where orders go, number: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setConfigDetails
      tags: [configuration]
      summary: Set labels, owner and description of an item
      description: Creates no version; omitted details are removed. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - name: If-Match
          in: header
          description: The number of the details that was seen, in quotes; left out for the first
          schema: {type: string}
          example: '"1"'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigDetailsRequest'}
            example: {labels: {team: shop}, owner: team-shop@example.com, description: Where orders go}
      responses:
        '200':
          description: The details of the item now
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigDetails'}
              example: {labels: {team: shop}, owner: team-shop@example.com, description: Where orders go, number: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/history-purge:
    get:
      operationId: previewHistoryPurge
      tags: [configuration]
      summary: Preview a purge of history
      description: Lists the versions that the history policy leaves out now, for the 100 items where they take most. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: deletedItems
          in: query
          description: Also lists all documents of deleted items
          schema: {type: boolean, default: false}
          example: false
      responses:
        '200':
          description: What can be purged
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HistoryPurge'}
              example: {deletedItems: false, items: [{item: orders, versions: [1, 2, 3], bytes: 16384}], more: false}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: purgeHistory
      tags: [configuration]
      summary: Purge history
      description: >-
        Takes the response of the preview, and deletes those versions for good, in one transaction. It skips those that have to be kept by
        now, and an item's versions after one that is not listed. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HistoryPurge'}
            example: {deletedItems: false, items: [{item: orders, versions: [1, 2, 3], bytes: 16384}]}
      responses:
        '200':
          description: What was deleted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HistoryPurge'}
              example: {deletedItems: false, items: [{item: orders, versions: [1, 2, 3], bytes: 16384}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/history-policy:
    get:
      operationId: getHistoryPolicy
      tags: [configuration]
      summary: Get the history retention
      description: Without any being set, 100 versions of each item. `ETag` is the number of the policy once one is set. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
      responses:
        '200':
          description: The policy
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigHistoryPolicy'}
              example: {maxVersions: 200, maxAge: P365D, number: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setHistoryPolicy
      tags: [configuration]
      summary: Set the history retention
      description: |
        What the policy leaves out goes when an item gets its next version; the current version and the one before always stay.
        Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: If-Match
          in: header
          description: The number of the policy that was seen, in quotes; left out for the first
          schema: {type: string}
          example: '"1"'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigHistoryPolicyRequest'}
            example: {maxVersions: 200, maxAge: P365D}
      responses:
        '200':
          description: The policy now in effect
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigHistoryPolicy'}
              example: {maxVersions: 200, maxAge: P365D, number: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/schema:
    get:
      operationId: getConfigSchema
      tags: [configuration]
      summary: Get the schema of an item
      description: Whether or not the item exists. `ETag` is the number of the schema once one was set. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
      responses:
        '200':
          description: The schema, empty if there is none
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigSchema'}
              example: {schema: '{"required": ["port"]}', number: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setConfigSchema
      tags: [configuration]
      summary: Set the schema of an item
      description: |
        A JSON Schema (draft 4, 6, 7, 2019-09 or 2020-12, the last if it names none), which holds for what is published from then
        on, in YAML, properties, JSON and TOML; every document of a content by itself. References lead within the schema; nothing
        is fetched. At most 262,144 characters; patterns are those of Java, to 1,000 characters. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - name: If-Match
          in: header
          description: The number of the schema that was seen, in quotes; left out for the first
          schema: {type: string}
          example: '"1"'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigSchemaRequest'}
            example: {schema: '{"required": ["port"]}'}
      responses:
        '200':
          description: The schema as it is now
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigSchema'}
              example: {schema: '{"required": ["port"]}', number: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/known-properties:
    get:
      operationId: getKnownProperties
      tags: [configuration]
      summary: List the properties that an item may set
      description: |
        For completion in editors; the item need not exist. They come from the item's schema and from the metadata of the
        applications that read it. Metadata that the caller may not read is left out. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
      responses:
        '200':
          description: The properties, none if there is no schema and no metadata
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PropertyCatalog'}
              example:
                properties:
                  - {name: server.port, type: java.lang.Integer, defaultValue: '8080', description: Server HTTP port.}
                complete: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/check:
    post:
      operationId: checkConfig
      tags: [configuration]
      summary: Validate a document without publishing it
      description: |
        Publishes nothing. Reports violations of the item's schema and of the property metadata of its readers. A
        document that its format does not allow, or with a new conflict marker or misspelled marker, is rejected as when
        it is published. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/compareSecrets'
        - name: allLines
          in: query
          description: Whether to list the older warnings too, instead of counting them
          schema: {type: boolean, default: false}
        - name: mark
          in: query
          description: Whether to return the document with the marker of a secret before each new plain password
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublishRequest'}
            example: {format: yaml, content: "server:\n  prot: 8080\n"}
      responses:
        '200':
          description: The findings, none if the document is valid
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigCheck'}
              example:
                publishable: true
                overrides: []
                findings:
                  - {kind: unknown, line: 2, column: 3, path: server.prot, problem: server.prot is unknown, expected: perhaps server.port}
                hints:
                  - line: 4
                    column: 1
                    problem: 'spring.profiles.active has no effect here: applications read it before they ask for items'
                    expected: the same in the application's own files or environment
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/properties:
    get:
      operationId: listConfigProperties
      tags: [configuration]
      summary: List the properties of an item
      description: A page of the properties of a YAML, JSON or properties item, as Spring Boot reads them. Secrets are masked. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - {name: version, in: query, description: 'The base version, by default the current one', schema: {type: integer, format: int64, minimum: 1}}
        - {name: q, in: query, description: 'Text that a name, value or comment must contain, ignoring case', schema: {type: string, maxLength: 200}}
        - {name: offset, in: query, description: Matching properties to skip; beyond the end it selects the last page, schema: {type: integer, minimum: 0, default: 0}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of properties
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemProperties'}
              example:
                version: 3
                currentVersion: 3
                format: yaml
                conditions: ['']
                total: 1
                matching: 1
                offset: 0
                properties: [{document: 0, name: greeting, value: Hello, comment: '', line: 1}]
                changeCount: 0
                changes: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/PropertyNotEditable'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/property-edits:
    post:
      operationId: editConfigProperties
      tags: [configuration]
      summary: Preview the text after editing properties
      description: |
        Stores nothing. Sets, adds, deletes or comments properties in a copy of the item's text, and changes only their lines.
        Publish `content` as usual, with `version` in `If-Match`. Stored secrets stay encrypted in it. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - {name: version, in: query, description: 'The base version, by default the current one', schema: {type: integer, format: int64, minimum: 1}}
        - {name: q, in: query, description: 'Text that a name, value or comment must contain, ignoring case', schema: {type: string, maxLength: 200}}
        - {name: offset, in: query, description: Matching properties to skip; beyond the end it selects the last page, schema: {type: integer, minimum: 0, default: 0}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PropertyEditsRequest'}
            example: {edits: [{action: set, name: greeting, value: Hi}]}
      responses:
        '200':
          description: The edited text, and a page of its properties
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemProperties'}
              example:
                version: 3
                currentVersion: 3
                format: yaml
                conditions: ['']
                total: 1
                matching: 1
                offset: 0
                properties: [{document: 0, name: greeting, value: Hi, comment: '', line: 1, change: changed, previousValue: Hello}]
                changeCount: 1
                changes: [{document: 0, name: greeting, value: Hi, comment: '', line: 1, change: changed, previousValue: Hello}]
                content: "greeting: Hi\n"
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/PropertyNotEditable'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/text-edits:
    post:
      operationId: editConfigText
      tags: [configuration]
      summary: Preview the result of editing a text
      description: |
        Stores nothing, and reads no version of the item. Applies one edit to `content`, and checks that nothing else has changed. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TextEditRequest'}
            example: {format: yaml, content: "greeting: Hello\n", replace: {value: Hello, with: Hi}}
      responses:
        '200':
          description: The edited text
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EditedText'}
              example: {content: "greeting: Hi\n", conflicts: 0, replaced: 1, places: [{line: 1, left: 'greeting: ', right: ''}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/PropertyNotEditable'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-replacements:
    post:
      operationId: previewConfigReplacement
      tags: [configuration]
      summary: Preview the replacement of a value in all items
      description: |
        Stores nothing. Returns the new texts of as many items as one change set holds, among those that the caller may read. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplacementRequest'}
            example: {replace: {value: Hello, with: Hi}}
      responses:
        '200':
          description: The edited items
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReplacementPreview'}
              example:
                items:
                  - name: orders
                    version: 3
                    format: yaml
                    edited: {content: "greeting: Hi\n", conflicts: 0, replaced: 1, places: [{line: 1, left: 'greeting: ', right: ''}]}
                    mayNeedRestart: false
                similar: 0
                rejected: []
                complete: true
                rejections: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/PropertyNotEditable'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/property-history:
    get:
      operationId: getConfigPropertyHistory
      tags: [configuration]
      summary: Get the history of one property
      description: Newest first. One call examines up to 200 versions, or about 4 Mi characters. Secrets are masked. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - {name: name, in: query, required: true, description: 'The property, in any spelling', schema: {type: string, maxLength: 1000}, example: greeting}
        - {name: condition, in: query, description: 'The activation condition of its document, as in `conditions`; by default none', schema: {type: string}}
        - {name: before, in: query, description: The `nextBefore` of the previous page, schema: {type: integer, format: int64, minimum: 1}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The changes
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PropertyHistory'}
              example:
                versions:
                  - version:
                      version: 3
                      action: published
                      format: yaml
                      contentHash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                      publishedAt: '2026-01-31T12:00:00Z'
                      publishedBy: ann
                      revision: 42
                    change: changed
                    value: Hi
                    previousValue: Hello
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-promotions/comparison:
    get:
      operationId: comparePromotion
      tags: [configuration]
      summary: Preview a promotion into this namespace
      description: |
        Lists the properties of an application, and the items, that differ from the source. A list counts as one property. Secrets are
        always masked, and are listed unless the caller may read those of both sides and they are equal. Secrets and the logins
        beside them have the obstacle `secret`: they are promoted only if the request names them. Role reader, on both sides.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: from
          in: query
          required: true
          description: The source namespace; this one to compare profiles
          schema: {type: string}
          example: staging
        - name: application
          in: query
          description: The application. Without it, all items are compared, and no properties
          schema: {type: string}
          example: orders
        - name: fromProfiles
          in: query
          description: Its profiles in the source, separated by commas
          schema: {type: string}
          example: eu
        - name: toProfiles
          in: query
          description: Its profiles in this namespace; by default the same
          schema: {type: string}
          example: eu
        - {name: byProperty, in: query, description: Whether each item lists its properties that differ, schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The differences
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionComparison'}
              example:
                revision: 42
                properties:
                  - name: pool.size
                    from: {value: '20', item: orders, version: 3, gray: false, line: 2, column: 3}
                    items: [orders]
                    marks: []
                same: 7
                items:
                  - {name: orders, fromVersion: 3, toVersion: 1}
                complete: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-promotions:
    post:
      operationId: promoteConfigs
      tags: [configuration]
      summary: Promote properties and items into this namespace
      description: |
        Creates one change set, and requests review if the namespace requires it. Publishes nothing. Responds with 409 if an item
        involved, or its environment-specific marks, changed on either side after `revision`. A whole item keeps the target's
        secrets and their logins, and leaves out the source's inline secrets. To move a secret, name it in `properties` or set
        `includeSecrets`; that needs the right to read the source's secrets. A namespace that follows Git and takes no edits needs
        `branch` or `files`. Role reader in the source, and editor here; for `files` and their preview, reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PromotionRequest'}
            example: {from: staging, application: orders, properties: [pool.size], preview: true}
      responses:
        '200':
          description: The drafts, and the change set unless this is a preview
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PromotionResult'}
              example:
                revision: 42
                drafts:
                  - item: orders
                    baseVersion: 1
                    before: "pool:\n  size: 10\n"
                    after: "pool:\n  size: 20\n"
                    properties: [{name: pool.size, before: '10', after: '20'}]
                    complete: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GitSourceNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/environment-specific:
    get:
      operationId: getEnvironmentSpecific
      tags: [configuration]
      summary: List the environment-specific properties of an item
      description: Promotions into or out of this namespace leave them alone. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The marked names
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EnvironmentSpecific'}
              example: {properties: [spring.datasource]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: changeEnvironmentSpecific
      tags: [configuration]
      summary: Mark or unmark environment-specific properties
      description: Creates no version and needs no review. Repeating a request changes nothing. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EnvironmentSpecificRequest'}
            example: {add: [spring.datasource]}
      responses:
        '200':
          description: The names that are marked now
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EnvironmentSpecific'}
              example: {properties: [spring.datasource]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-copies:
    post:
      operationId: copyConfigs
      tags: [configuration]
      summary: Copy all items of another namespace here
      description: |
        As they are now, without their history, by one transaction. Items that the other namespace does not have stay. The limits
        of an import hold. Secrets are re-encrypted for this namespace; if there are any the caller needs the right to read those of
        the other one, or is rejected with the name of the item. The secrets that this namespace has stay, with the logins beside
        them; an item in which they cannot be kept is skipped. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: documentsOf
          in: query
          description: In a preview, return the documents of this item only, whatever their size
          schema: {type: string}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConfigCopyRequest'}
            example: {from: staging, conflict: new_version, comment: as in staging}
      responses:
        '200':
          description: What was done, or would be
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigImportReport'}
              example:
                namespace: shop
                source: roster
                preview: false
                revision: 43
                created: 1
                changed: 0
                unchanged: 0
                skipped: 0
                conflicting: 0
                malformed: 0
                ignored: 0
                items:
                  - {entry: staging/orders, name: orders, outcome: created, format: yaml, version: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-export:
    get:
      operationId: exportConfigs
      tags: [configuration]
      summary: Export all items as a zip
      description: |
        At one revision: a file for each item, and `.roster.yml`, which says what they are. Equal items give equal bytes. What an
        import of it makes is equal to what was exported, but for history, comments and authors. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
      responses:
        '200':
          description: The zip
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/flags:
    get:
      operationId: listFlags
      tags: [flags]
      summary: List feature flags with their owners and last use
      description: |
        Leaves out the sets that the caller may not read. To evaluate flags, give an OFREP provider the base URL
        `/api/flags/{namespace}/{sets}`. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: set, in: query, description: Only this flag set, schema: {type: string}, example: orders}
        - {name: q, in: query, description: 'Part of the set, key, owner or description', schema: {type: string}, example: checkout}
        - {name: stale, in: query, description: Only stale flags, schema: {type: boolean, default: false}}
        - {name: offset, in: query, description: Flags to skip, schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: Maximum flags to return, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The flags
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FeatureFlags'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/flag-sets/{set}/flags/{flag}/state:
    put:
      operationId: setFlagState
      tags: [flags]
      summary: Disable or enable a feature flag
      description: |
        Publishes a new version of the set, unless the flag already has that state. Like any publication, it is rejected if the
        namespace requires review or the set has a running gray release. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: set, in: path, required: true, description: 'The flag set, which is the item `roster.flags.<set>`', schema: {type: string}, example: orders}
        - {name: flag, in: path, required: true, description: 'The key of the flag, with `~` for each `/`', schema: {type: string}, example: new-checkout}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FlagStateRequest'}
            example: {enabled: false}
      responses:
        '204':
          description: The flag has that state, or the default plan is enabling it in steps
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            Roster-Gray-Release: {description: The version of that gray release; otherwise absent, schema: {type: integer, format: int64}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/flag-sets/{set}/uses:
    post:
      operationId: reportFlagUses
      tags: [flags]
      summary: Report which feature flags were evaluated
      description: |
        For providers that evaluate locally. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: set, in: path, required: true, description: 'The flag set, which is the item `roster.flags.<set>`', schema: {type: string}, example: orders}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FlagUsesRequest'}
            example: {flags: [new-checkout]}
      responses:
        '204':
          description: Recorded
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/plain-passwords:
    get:
      operationId: listPlainPasswords
      tags: [configuration]
      summary: List the items with passwords in plain text
      description: |
        Finds the unencrypted values under names such as `password`, `secret` or `api-key` in the current versions that the caller
        may read. It returns at most 200 items, and no value. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: items
          in: query
          description: Only these items, separated by commas
          schema: {type: string}
        - name: readers
          in: query
          description: Whether to find out who could not read the passwords once they are encrypted
          schema: {type: boolean, default: false}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The items, by name
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlainPasswordList'}
              example:
                items: [{name: orders, version: 4, properties: [spring.datasource.password]}]
                complete: true
                followsGit: false
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/plain-passwords/encrypt:
    post:
      operationId: encryptPlainPasswords
      tags: [configuration]
      summary: Encrypt the plain passwords of items
      description: |
        Publishes each item with its plain passwords as secrets, all or none. Where review is required, it opens a change set and
        requests the review instead. A namespace that follows Git rejects it. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EncryptPasswordsRequest'}
            example: {items: [{name: orders, version: 1}]}
      responses:
        '200':
          description: The new versions, or the change set
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EncryptedPasswords'}
              example:
                versions: [{name: orders, version: 2}]
                notice: 'Rotate what was published as plain text: each of these passwords.'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/emergency-publications:
    get:
      operationId: listEmergencyPublications
      tags: [configuration]
      summary: List emergency publications that await review
      description: |
        Where the namespace requires review, its admins may publish at once and say in `emergency` why. Each such version is here until
        another user has reviewed it. All are in one response, 1,000 at most. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Versions by item
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmergencyPublicationPage'}
              example:
                revision: 42
                items:
                  - {namespace: default, name: orders, version: 4, reason: Payments are down, publishedBy: ann, publishedAt: '2026-01-31T12:00:00Z'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/versions/{version}/review:
    post:
      operationId: reviewEmergencyPublication
      tags: [configuration]
      summary: Review an emergency publication
      description: |
        It leaves the list of those that wait. Denied to its publisher. To undo the change, publish another version. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/version'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReviewRequest'}
            example: {comment: That was right}
      responses:
        '200':
          description: What is known of it now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EmergencyPublication'}
              example:
                namespace: default
                name: orders
                version: 4
                reason: Payments are down
                publishedBy: ann
                publishedAt: '2026-01-31T12:00:00Z'
                reviewedBy: bob
                reviewedAt: '2026-01-31T14:00:00Z'
                comment: That was right
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/publish-rules:
    get:
      operationId: getPublishRules
      tags: [configuration]
      summary: Get the publishing rules
      description: |
        Without any being set: no review. `ETag` is the number of the rules once they are set. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The rules
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublishRules'}
              example:
                {reviewRequired: true, approvals: 1, ownApproval: false, number: 2}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setPublishRules
      tags: [configuration]
      summary: Set the publishing rules
      description: |
        `If-Match` names the number of the rules that hold; none is needed for the first. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PublishRulesRequest'}
            example:
              {reviewRequired: true, approvals: 1, ownApproval: false}
      responses:
        '200':
          description: The rules now in effect
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PublishRules'}
              example: {reviewRequired: true, approvals: 1, ownApproval: false, number: 2}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/rollouts:
    get:
      operationId: listRollouts
      tags: [configuration]
      summary: List gray releases and canaries
      description: |
        The active ones first, then those that ended last. Only those that the caller may read are listed. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: limit, in: query, description: The maximum number of rollouts, schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 20}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The rollouts
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RolloutList'}
              example:
                active: 1
                items:
                  - {kind: canary, name: orders, version: '2.0', status: running, step: 1, steps: 3, actualPercent: 5.0, since: '2026-05-04T09:30:00Z', analysis: {verdict: not_judged, message: No requests}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/rollout-policy:
    get:
      operationId: getRolloutPolicy
      tags: [configuration]
      summary: Get the rollout policy
      description: |
        `ETag` is the number of the policy once it is set. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The policy
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RolloutSettings'}
              example:
                {automaticUndo: true, minRequests: 200, waitForCapacity: false, manualPromotion: false, deadline: PT30M, defaultSteps: [], number: 2}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setRolloutPolicy
      tags: [configuration]
      summary: Set the rollout policy
      description: |
        `If-Match` names the number of the current policy; none is needed for the first. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RolloutSettingsRequest'}
            example:
              {automaticUndo: true, minRequests: 200}
      responses:
        '200':
          description: The policy now in effect
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RolloutSettings'}
              example: {automaticUndo: true, minRequests: 200, waitForCapacity: false, manualPromotion: false, deadline: PT30M, defaultSteps: [], number: 2}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-stores:
    get:
      operationId: listSecretStores
      tags: [configuration]
      summary: List the secret stores
      description: |
        Returns no credentials. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The stores, by name
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretStorePage'}
              example:
                {revision: 42, items: [{name: vault, number: 1, connection: {type: vault_kv, address: 'https://127.0.0.1:8200', auth: token, mount: secret},
                 access: [{items: [orders], paths: ['orders/*']}], pollInterval: PT30S, secrets: 1}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-stores/{store}:
    get:
      operationId: getSecretStore
      tags: [configuration]
      summary: Get a secret store
      description: |
        Returns no credential. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/store'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The store
          headers:
            ETag: {description: Its number in quotes, required: true, schema: {type: string}}
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretStore'}
              example:
                {name: vault, number: 1, connection: {type: vault_kv, address: 'https://127.0.0.1:8200', auth: token, mount: secret},
                 access: [{items: [orders], paths: ['orders/*']}], pollInterval: PT30S, secrets: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SecretStoreNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: bindSecretStore
      tags: [configuration]
      summary: Bind a secret store, or change it
      description: |
        Does not contact the store. `If-Match` names the current `number`; a new store needs none. Role admin; in the whole cluster for a new
        store, for another `connection`, and for a store that uses the server's identity.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/store'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecretStoreRequest'}
            example:
              {connection: {type: vault_kv, address: 'https://127.0.0.1:8200', auth: token}, credential: the-token,
               access: [{items: [orders], paths: ['orders/*']}]}
      responses:
        '200':
          description: The store
          headers:
            ETag: {description: Its number in quotes, required: true, schema: {type: string}}
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretStore'}
              example:
                {name: vault, number: 1, connection: {type: vault_kv, address: 'https://127.0.0.1:8200', auth: token, mount: secret},
                 access: [{items: [orders], paths: ['orders/*']}], pollInterval: PT30S, secrets: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: unbindSecretStore
      tags: [configuration]
      summary: Remove a secret store
      description: |
        Fails while an item gets a value from it. Role admin in the whole cluster.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/store'
      responses:
        '204': {description: 'The store, its credential and its values are removed'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SecretStoreNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-stores/{store}/refresh:
    post:
      operationId: refreshSecretStore
      tags: [configuration]
      summary: Poll a secret store now
      description: |
        Does not wait for the result. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/store'
      responses:
        '204': {description: The leader polls the store within about a second}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SecretStoreNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secrets:
    get:
      operationId: listSecrets
      tags: [configuration]
      summary: List the secrets of Roster's own store
      description: |
        Returns no values. Covers the secrets of the applications whose item the caller may read. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The secrets, by path
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NamedSecretPage'}
              example:
                {revision: 42, items: [{path: orders/db, number: 2, fields: [password, username], hasPrevious: true, sharedWith: [],
                 items: [orders], changedAt: '2026-11-21T09:00:00Z', changedBy: admin}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-changes:
    post:
      operationId: changeSecret
      tags: [configuration]
      summary: Set, revert or delete a secret
      description: |
        The items that refer to the secret get its new values in the same transaction, without a new version. Where review is
        required, it requests the review of a change set, unless `emergency` gives a reason. Role editor on the item that is named
        like the secret's application; admin for `sharedWith`.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecretChangeRequest'}
            example: {path: orders/db, fields: {username: orders, password: hunter2}}
      responses:
        '200':
          description: What was changed, or the change set that waits for review
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretChanged'}
              example: {path: orders/db, number: 2, addedFields: [], items: [orders]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SecretNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-moves:
    post:
      operationId: moveSecret
      tags: [configuration]
      summary: Move the value of a property into Roster's own store
      description: |
        Sets a new field of a secret, and publishes the item with the reference in place of the value. Where review is required,
        it requests the review of that version. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecretMoveRequest'}
            example: {item: orders, property: spring.datasource.password}
      responses:
        '200':
          description: What was changed, or the change set that waits for review
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretMoved'}
              example: {reference: '{roster}orders/datasource#password', version: 5}
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-references:
    get:
      operationId: listSecretReferences
      tags: [configuration]
      summary: List the references to secret stores
      description: |
        Covers the current and staged versions of the items that the caller may read. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: item, in: query, description: Only those of this item, schema: {type: string}}
        - {name: failing, in: query, description: Only those that cannot be refreshed, schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The references, by item
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferenceStatusPage'}
              example:
                {revision: 42, items: [{item: orders, reference: '{vault}orders/db#password', store: vault, state: current,
                 changedAt: '2026-11-21T09:00:00Z', revision: 40}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/git:
    get:
      operationId: getGit
      tags: [configuration]
      summary: Get the Git source and its status
      description: |
        Returns no secrets. Files, authors and messages are returned to callers who may read all items. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The Git source and its sync status
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GitStatus'}
              example:
                {url: 'https://git.example.com/shop/config.git', branch: main, folder: '', searchPaths: ['{application}'], pollInterval: PT1M,
                 edits: refuse, username: '', hasPassword: true, hostKeys: [], hasWebhook: false, number: 1, notes: [],
                 include: [], exclude: [], allOrNothing: false, tagsAndCommits: false,
                 files: 12, pending: false, publishedAt: '2026-11-21T09:00:00Z', fetchedAt: '2026-11-21T09:05:00Z',
                 commit: {id: 9fceb02d0ae598e95dc970b74767f19372d61af8, author: orders-team, subject: Raise the pool}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GitSourceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: followGit
      tags: [configuration]
      summary: Sync the namespace with a Git branch
      description: |
        Stores the settings and asks for a fetch, without waiting for it. `If-Match` names the `number` of the settings that hold; none
        is needed for the first. Role admin in the whole cluster.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GitSourceRequest'}
            example: {url: 'https://git.example.com/shop/config.git', branch: main, searchPaths: ['{application}'], password: the-token}
      responses:
        '200':
          description: The Git source and its sync status
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GitStatus'}
              example:
                {url: 'https://git.example.com/shop/config.git', branch: main, folder: '', searchPaths: ['{application}'], pollInterval: PT1M,
                 edits: refuse, username: '', hasPassword: true, hostKeys: [], hasWebhook: false, number: 1, notes: [],
                 include: [], exclude: [], allOrNothing: false, tagsAndCommits: false,
                 files: 0, pending: true}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: unfollowGit
      tags: [configuration]
      summary: Stop syncing with Git
      description: |
        The items stay and can be edited again. The credentials are deleted. Role admin in the whole cluster.
      parameters:
        - $ref: '#/components/parameters/namespace'
      responses:
        '204': {description: The namespace follows nothing now}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GitSourceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/git/fetch:
    post:
      operationId: fetchGit
      tags: [configuration]
      summary: Fetch from Git and publish now
      description: |
        Answers when it is done. Look at `failure`: a broken commit and a repository that does not respond are states of the namespace.
        Role editor; with `confirm`, admin of the namespace.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: confirm, in: query, description: 'Id of a commit that may replace and delete items, as the first one or although they are in use', schema: {type: string}}
      responses:
        '200':
          description: The Git source and its sync status
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GitStatus'}
              example:
                {url: 'https://git.example.com/shop/config.git', branch: main, folder: '', searchPaths: ['{application}'], pollInterval: PT1M,
                 edits: refuse, username: '', hasPassword: true, hostKeys: [], hasWebhook: false, number: 1, notes: [],
                 include: [], exclude: [], allOrNothing: false, tagsAndCommits: false,
                 files: 0, pending: false, fetchedAt: '2026-11-21T09:05:00Z',
                 failure: {cause: refused, commit: {id: 9fceb02d0ae598e95dc970b74767f19372d61af8, author: orders-team, subject: Raise the pool},
                   reason: 1 file is broken, faults: [{file: orders.yml, line: 3, column: 7, text: mapping values are not allowed here}]}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GitSourceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/git/commits/{commit}/fetch:
    post:
      operationId: fetchGitCommit
      tags: [configuration]
      summary: Fetch from Git and find what became of a commit
      description: |
        Publishes the head of the branch, as the next poll would. Then looks for the commit among the branch's latest, and returns the
        versions that have its changes. Role reader, of all items.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: commit, in: path, required: true, description: 'All 40 digits of its id', schema: {type: string}, example: 9fceb02d0ae598e95dc970b74767f19372d61af8}
      responses:
        '200':
          description: What has become of the commit
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GitOutcome'}
              example: {inBranch: true, undone: [], versions: [{item: orders, version: 4, action: published}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GitSourceNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/git/check:
    post:
      operationId: checkGitCheckout
      tags: [configuration]
      summary: Judge a checkout as the sync would
      description: |
        Takes a zip of the folder that the namespace follows, with symbolic links resolved. An entry `NAME/.git` stands for a submodule
        or a link without a target. Changes nothing. Role reader, of all items.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What it would do as the next commit
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GitCheck'}
              example:
                items: {orders.yml: orders}
                documents: [{entry: orders.yml, item: orders, format: yaml, content: "pool: 20\n", labels: {}}]
                deleted: [stock]
                notes: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GitSourceNotFound'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/git/webhook:
    post:
      operationId: callGitWebhook
      tags: [configuration]
      summary: Receive a Git push webhook
      description: |
        Asks for a fetch. It needs no credentials but one of the headers, made with the webhook's secret. The body is not interpreted.
      security: []
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: X-Hub-Signature-256, in: header, description: 'GitHub: `sha256=` and the HMAC of the body', schema: {type: string}}
        - {name: X-Gitea-Signature, in: header, description: 'Gitea: the HMAC-SHA256 of the body', schema: {type: string}}
        - {name: X-Hub-Signature, in: header, description: 'Bitbucket: `sha256=` and the HMAC of the body', schema: {type: string}}
        - {name: X-Gitlab-Token, in: header, description: 'GitLab: the secret', schema: {type: string}}
      requestBody:
        required: true
        description: The event, which may be sent as `application/json` as well
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '204': {description: A fetch is asked for}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/change-sets:
    get:
      operationId: listChangeSets
      tags: [configuration]
      summary: List change sets, newest first
      description: |
        The last 1,000 of the namespace, and older ones that are not finished. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
        - {name: pending, in: query, description: 'Only those that are neither published nor abandoned', schema: {type: boolean, default: false}}
        - {name: item, in: query, description: 'Only those that are to change this item, or have changed it', schema: {type: string}}
      responses:
        '200':
          description: A page of change sets
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeSetSummaryPage'}
              example:
                revision: 42
                items:
                  - namespace: default
                    id: 7
                    number: 4
                    title: Longer time-outs
                    status: approved
                    author: ann
                    updatedAt: '2026-01-31T13:00:00Z'
                    drafts: 1
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: createChangeSet
      tags: [configuration]
      summary: Create a change set
      description: |
        It is open, with a draft for each of `changes`. A namespace has at most 200 that are neither published nor abandoned. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/compareSecrets'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ChangeSetRequest'}
            example:
              title: Longer time-outs
      responses:
        '201':
          description: The change set
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeSet'}
              example:
                namespace: default
                id: 7
                number: 1
                title: Longer time-outs
                status: open
                author: ann
                createdAt: '2026-01-31T12:00:00Z'
                updatedBy: ann
                updatedAt: '2026-01-31T12:00:00Z'
                drafts: []
                verdicts: []
                published: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/change-sets/{changeSet}:
    get:
      operationId: getChangeSet
      tags: [configuration]
      summary: Get a change set
      description: |
        Its drafts come without their documents. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/changeSet'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The change set
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeSet'}
              example:
                namespace: default
                id: 7
                number: 4
                title: Longer time-outs
                status: approved
                author: ann
                createdAt: '2026-01-31T12:00:00Z'
                updatedBy: bob
                updatedAt: '2026-01-31T13:00:00Z'
                drafts:
                  - {name: orders, action: publish, baseVersion: 3, format: yaml, savedBy: ann, savedAt: '2026-01-31T12:10:00Z'}
                verdicts:
                  - {reviewer: bob, approved: true, at: '2026-01-31T13:00:00Z'}
                published: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ChangeSetNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/change-sets/{changeSet}/drafts/{item}:
    put:
      operationId: saveDraft
      tags: [configuration]
      summary: Save a draft in a change set
      description: |
        In place of what was saved before. `If-Match` names the number of the change set, which must be open. A document that would
        not be published, because of its format, the schema of the item or what its application says, is rejected with line and
        column. At most 200 items with 1.5 MiB of content together; a comment
        counts four times. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/changeSet'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/compareSecrets'
        - {name: reopen, in: query, description: 'Reopens a change set that is not open in the same step, which discards its verdicts and its schedule', schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DraftRequest'}
            example:
              {action: publish, baseVersion: 3, format: yaml, content: "timeout: 5s\n"}
      responses:
        '200':
          description: The change set
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeSet'}
              example:
                namespace: default
                id: 7
                number: 2
                title: Longer time-outs
                status: open
                author: ann
                createdAt: '2026-01-31T12:00:00Z'
                updatedBy: ann
                updatedAt: '2026-01-31T12:10:00Z'
                drafts:
                  - {name: orders, action: publish, baseVersion: 3, format: yaml, savedBy: ann, savedAt: '2026-01-31T12:10:00Z'}
                verdicts: []
                published: []
        '400': {$ref: '#/components/responses/InvalidDocument'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ChangeSetNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: getDraft
      tags: [configuration]
      summary: Get a draft
      description: |
        Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/changeSet'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/secrets'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The draft
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeSetDraft'}
              example:
                name: orders
                action: publish
                baseVersion: 3
                format: yaml
                content: "timeout: 5s\n"
                savedBy: ann
                savedAt: '2026-01-31T12:10:00Z'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ChangeSetNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeDraft
      tags: [configuration]
      summary: Remove a draft from a change set
      description: |
        `If-Match` names the number of the change set, which must be open. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/changeSet'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/ifMatch'
      responses:
        '200':
          description: The change set
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeSet'}
              example:
                namespace: default
                id: 7
                number: 3
                title: Longer time-outs
                status: open
                author: ann
                createdAt: '2026-01-31T12:00:00Z'
                updatedBy: ann
                updatedAt: '2026-01-31T12:20:00Z'
                drafts: []
                verdicts: []
                published: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ChangeSetNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/change-sets/{changeSet}/actions:
    post:
      operationId: actOnChangeSet
      tags: [configuration]
      summary: Act on a change set, such as approving or publishing it
      description: |
        `If-Match` names the number of the change set that the caller has seen.
        
        - `request_review`: open, with a draft → in review. With `publishAt` the last approval schedules it, in the name of this
          caller; if that time has passed by then, it is only approved and `failure` says so
        - `approve`: in review → approved, once as many agree as the namespace requires; not by its authors, unless the
          namespace allows that
        - `reject`: in review or approved → rejected
        - `reopen`: in review, approved, rejected or scheduled → open; verdicts no longer count
        - `publish`: open or approved → published, by one transaction at one revision; with `items` only those, and it stays as it
          is until nothing is left. Where the namespace requires review it must be approved, unless `emergency` says why that cannot
          wait
        - `schedule`: the same at `publishAt`, in the name of the caller. If it cannot be published then, `failure` says why and it
          is what it was before. One in review stays there, and keeps the time
        - `abandon`: not finished → abandoned; its drafts are dropped
        - `comment`: in any state, without `If-Match`; the number and the verdicts stay
        
        Role reader to comment as a user, otherwise editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/changeSet'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ChangeSetActionRequest'}
            example:
              action: approve
              comment: looks good
      responses:
        '200':
          description: The change set
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeSet'}
              example:
                namespace: default
                id: 7
                number: 4
                title: Longer time-outs
                status: approved
                author: ann
                createdAt: '2026-01-31T12:00:00Z'
                updatedBy: bob
                updatedAt: '2026-01-31T13:00:00Z'
                drafts:
                  - {name: orders, action: publish, baseVersion: 3, format: yaml, savedBy: ann, savedAt: '2026-01-31T12:10:00Z'}
                verdicts:
                  - {reviewer: bob, approved: true, comment: looks good, at: '2026-01-31T13:00:00Z'}
                published: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ChangeSetNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/comparison:
    get:
      operationId: compareConfigVersions
      tags: [configuration]
      summary: Compare two versions of an item
      description: |
        By default from the current version: so `to=3` shows what a rollback to version 3 would take effect on. Also of two items, in
        two namespaces. XML and text have no properties. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - name: from
          in: query
          description: Version of the item, by default the current one
          schema: {type: integer, format: int64, minimum: 1}
        - name: to
          in: query
          description: Version of the other one, by default the current one
          schema: {type: integer, format: int64, minimum: 1}
          example: 3
        - name: toNamespace
          in: query
          description: Namespace of the other one, by default the same
          schema: {type: string}
        - name: toItem
          in: query
          description: Name of the other one, by default the same
          schema: {type: string}
        - $ref: '#/components/parameters/secrets'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The differences
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigComparison'}
              example:
                revision: 42
                differences:
                  - name: greeting
                    from: {value: Hello, item: orders, version: 4, gray: false, line: 1, column: 1}
                    to: {value: Hi, item: orders, version: 3, gray: false, line: 1, column: 1}
                same: 12
                complete: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/effective-config:
    get:
      operationId: getEffectiveConfig
      tags: [configuration]
      summary: Get the effective configuration of an application
      description: |
        From the items `application`, `application-<profile>`, `<name>` and `<name>-<profile>`, later ones winning, as the starter
        takes them; each with its origin and with what it wins over. Without profiles, `default` is the one. Which documents count and
        what they say is decided by Spring Boot itself, of the version `springBoot`, for an application whose environment has nothing
        else; what only the application can know is marked as open. TOML, XML and text do not count. With `instance`, `address` or `label` as that instance has it: with the versions
        that gray releases have for it, which are marked `gray`. Secrets are decrypted for callers who may read them, and masked for
        others. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: query
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
        - name: profiles
          in: query
          description: Active profiles, separated by commas, at most 20
          schema: {type: string}
          example: production
        - name: prefix
          in: query
          description: What names of properties must begin with
          schema: {type: string, maxLength: 200}
        - name: running
          in: query
          description: |
            Whether to add what the running instances use: those with the given `profiles`, or the one that `instance` names. Fails with
            404 for an application or instance that the namespace does not know
          schema: {type: boolean, default: false}
        - name: asWritten
          in: query
          description: Whether keys and values stay as they are written. Spring reads `1.10` as 1.1, and `NO` as false
          schema: {type: boolean, default: false}
        - $ref: '#/components/parameters/instance'
        - name: registryId
          in: query
          description: The id in the registry of that instance, if it is another; a step of a gray release may name either
          schema: {type: string}
        - $ref: '#/components/parameters/clientAddress'
        - $ref: '#/components/parameters/label'
        - name: at
          in: query
          description: Read what all clients had at this time. Fails with 404 if the history no longer reaches back so far
          schema: {type: string, format: date-time}
        - $ref: '#/components/parameters/secrets'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The properties
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EffectiveConfig'}
              example:
                namespace: default
                application: orders
                profiles: [production]
                revision: 42
                items:
                  - {name: application, version: 3, gray: false}
                  - {name: application-production, gray: false}
                  - {name: orders, version: 5, gray: true}
                  - {name: orders-production, gray: false}
                properties:
                  - name: greeting
                    chosen: {value: Hi, item: orders, version: 5, gray: true, line: 1, column: 1}
                    overridden:
                      - {value: Hello, item: application, version: 3, gray: false, line: 7, column: 1}
                    open: []
                  - name: url
                    chosen: {value: 'jdbc:postgresql://${DB_HOST}/orders', item: orders, version: 5, gray: true, line: 2, column: 1}
                    overridden: []
                    open: [DB_HOST]
                complete: true
                springBoot: 4.2.0
                otherSpringBoot: [4.1.3]
                documents:
                  - {item: orders, version: 5, number: 2, line: 4, column: 1, active: false, open: [cloud platform kubernetes]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/VersionNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/effective-config/comparison:
    get:
      operationId: compareEffectiveConfigs
      tags: [configuration]
      summary: Compare effective configurations
      description: |
        In another namespace, with other profiles, for another instance, or all of that. Either side that names no instance, address
        or label is what most have: so with `instance` alone the response is what gray releases change for that instance. A secret that
        the caller may not read differs if it was encrypted another time, whatever it says. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: application
          in: query
          required: true
          description: Name of the application
          schema: {type: string}
          example: orders
        - name: profiles
          in: query
          description: Active profiles, separated by commas, at most 20
          schema: {type: string}
          example: production
        - name: toNamespace
          in: query
          description: The other namespace, by default the same
          schema: {type: string}
        - name: order
          in: query
          description: Whose rules the first side follows. With config-server, the response is what changes when the application moves to the starter
          schema: {type: string, enum: [starter, config-server], default: starter}
        - name: toProfiles
          in: query
          description: The other profiles, by default the same
          schema: {type: string}
        - $ref: '#/components/parameters/instance'
        - $ref: '#/components/parameters/clientAddress'
        - $ref: '#/components/parameters/label'
        - name: toInstance
          in: query
          description: The other instance; not the same unless given
          schema: {type: string, minLength: 1, maxLength: 128}
          example: orders-2:8080
        - name: toAddress
          in: query
          description: IP address of the other instance
          schema: {type: string}
        - name: toLabel
          in: query
          description: 'A label of the other instance, name=value; repeatable, 20 at most'
          schema: {type: array, maxItems: 20, items: {type: string}}
        - $ref: '#/components/parameters/secrets'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The differences
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigComparison'}
              example:
                revision: 42
                differences:
                  - name: greeting
                    from: {value: Hi, item: orders, version: 5, gray: true, line: 1, column: 1}
                    to: {value: Hello, item: orders, version: 4, gray: false, line: 1, column: 1}
                same: 12
                complete: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/search:
    get:
      operationId: search
      tags: [overview]
      summary: Search names, addresses, properties and values
      description: |
        Looks at services, instances, items and current documents that the caller may read; never into secrets. One response reads a
        bounded amount of documents. If some are left, `nextCursor` leads to a response that has and counts their properties only.
        Role reader.
      parameters:
        - {name: text, in: query, required: true, example: redis, description: 'What is looked for anywhere in a name or value, ignoring case; a property is found in any spelling, and `*` stands for one part of its path', schema: {type: string, minLength: 1, maxLength: 200}}
        - {name: namespace, in: query, description: 'Where to search; everywhere if absent', schema: {type: string}}
        - {name: limit, in: query, description: 'Maximum hits of each list', schema: {type: integer, format: int32, minimum: 0, maximum: 1000, default: 20}}
        - {name: offset, in: query, description: 'How many hits of each list to leave out first', schema: {type: integer, format: int32, minimum: 0, default: 0}}
        - {name: readers, in: query, description: 'Whether to find the applications that read the property, which takes longer', schema: {type: boolean, default: true}}
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Where a name, an address, a property or a value is
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SearchResult'}
              example:
                revision: 42
                counts: [{namespace: default, services: 1, instances: 1, items: 0, properties: 1}]
                services: [{namespace: default, name: redis, need: well, instances: 1, healthy: 1}]
                instances: [{namespace: default, service: redis, id: primary, status: up, host: redis-1.internal, port: 6379}]
                items: []
                properties: [{namespace: default, name: orders, version: 3, line: 2, text: '  host: redis-1.internal', path: cache.host, value: redis-1.internal}]
                searchedItems: 84
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/overview:
    get:
      operationId: getGlobalOverview
      tags: [overview]
      summary: Get the overview of all namespaces
      description: |
        Lists and counts only what the caller may read. A namespace in which the caller has a grant is listed even if it is empty.
        No other member is asked. Role reader in any namespace.
      parameters:
        - {name: contains, in: query, description: 'Only namespaces whose name contains this', schema: {type: string, maxLength: 63}}
        - {name: order, in: query, description: 'Order of the namespaces: the worst first, by name, or by the order of the environments', schema: {type: string, enum: [need, name, environment], default: need}}
        - {name: offset, in: query, description: 'Namespaces to skip', schema: {type: integer, format: int32, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'Maximum namespaces to list', schema: {type: integer, format: int32, minimum: 0, maximum: 1000, default: 100}}
        - {name: findings, in: query, description: 'Maximum findings to list', schema: {type: integer, format: int32, minimum: 0, maximum: 200, default: 50}}
        - {name: applications, in: query, description: 'Maximum applications; 0 leaves the list out', schema: {type: integer, format: int32, minimum: 0, maximum: 200, default: 0}}
        - {name: applicationContains, in: query, description: 'Text that their names must contain', schema: {type: string}}
        - {name: applicationOffset, in: query, description: 'Applications to skip', schema: {type: integer, format: int32, minimum: 0, default: 0}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The worst findings, and a page of namespaces
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GlobalOverview'}
              example:
                revision: 42
                total: 1
                inNeed: 1
                counts: {services: 1, servicesInNeed: 1, instances: 3, healthyInstances: 2, items: 4, failedItems: 0, failedChangeSets: 0,
                  waitingChangeSets: 0, grayReleases: 0, longHeldLocks: 0, emergencies: 0, hostsInMaintenance: 0, ineffectiveItems: 0, untriedItems: 0, regressions: 0, failingServices: 0, rollbacks: 0, expiringTokens: 0, failingStores: 0, failingGitSources: 0, explained: 0, canaries: 0}
                findings:
                  - {namespace: production, name: orders, concern: {kind: down, instances: 1, total: 3, detail: '', shared: [], text: 1 of 3 instances is down}}
                namespaces:
                  - name: production
                    counts: {services: 1, servicesInNeed: 1, instances: 3, healthyInstances: 2, items: 4, failedItems: 0, failedChangeSets: 0,
                      waitingChangeSets: 0, grayReleases: 0, longHeldLocks: 0, emergencies: 0, hostsInMaintenance: 0, ineffectiveItems: 0, untriedItems: 0, regressions: 0, failingServices: 0, rollbacks: 0, expiringTokens: 0, failingStores: 0, failingGitSources: 0, explained: 0, canaries: 0}
                    servicesDown: 1
                    requiredApprovals: 2
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/overview:
    get:
      operationId: getOverview
      tags: [overview]
      summary: Get the overview of a namespace
      description: |
        Lists and counts only what the caller may read. With `limit=0` it returns only the counts, and no other member is asked.
        Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: owner, in: query, description: 'Only services and items of this owner, changes of those items, and change sets and locks of the user of this name', schema: {type: string, maxLength: 200}}
        - {name: limit, in: query, description: 'Maximum entries of each list', schema: {type: integer, format: int32, minimum: 0, maximum: 200, default: 20}}
        - {name: application, in: query, description: 'Only what belongs to this application, with its status', schema: {type: string}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: What needs attention, and what is in progress
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Overview'}
              example:
                namespace: default
                revision: 42
                counts: {services: 302, servicesInNeed: 0, instances: 1556, healthyInstances: 1555, items: 84, failedItems: 0, failedChangeSets: 0,
                  waitingChangeSets: 0, grayReleases: 0, longHeldLocks: 0, emergencies: 0, hostsInMaintenance: 1, ineffectiveItems: 0, untriedItems: 0, regressions: 0, failingServices: 0, rollbacks: 0, expiringTokens: 0, failingStores: 0, failingGitSources: 0, explained: 0, canaries: 0}
                services: []
                items: []
                changeSets: []
                approvals: 1
                grayReleases: []
                locks: []
                maintenance: [{host: 10.20.4.17, reason: new disk, by: platform-oncall, at: '2026-01-31T12:00:00Z'}]
                owners: {values: 0, most: []}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/activity:
    get:
      operationId: listActivity
      tags: [overview]
      summary: List the timeline of a namespace or an application
      description: |
        Configuration, flags, routing, deployments and instances that the caller may read, and the log levels of services that
        it may edit. That of an application includes shared items, and the changes of the services that it calls. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: application, in: query, description: 'Only what can reach this application', schema: {type: string}}
        - {name: topics, in: query, description: 'Some of configuration, flags, routing, deployments, instances, log_levels and reviews, with commas. Routine restarts are folded, unless it is only instances', schema: {type: string}}
        - {name: contains, in: query, description: 'Text that the name of the item or service must contain', schema: {type: string}}
        - {name: by, in: query, description: 'Text that the name of the author must contain. A version also counts for the writers of its change set', schema: {type: string}}
        - {name: property, in: query, description: 'Text that the name of a changed property or flag must contain, in any spelling. A page searches 500 changes, so a short one may have a nextCursor', schema: {type: string, maxLength: 256}}
        - {name: since, in: query, description: 'The oldest time', schema: {type: string, format: date-time}}
        - {name: until, in: query, description: 'The newest time', schema: {type: string, format: date-time}}
        - {name: details, in: query, description: 'Whether versions come with their effect and change set', schema: {type: boolean, default: true}}
        - {name: limit, in: query, description: 'Maximum entries; at most 100 with details', schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 20}}
        - {name: before, in: query, description: 'The nextCursor of the previous page; it does not expire', schema: {type: string}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of the timeline
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Activity'}
              example:
                revision: 42
                instancesSince: '2026-01-30T08:00:00Z'
                entries:
                  - at: '2026-01-31T12:00:00Z'
                    topic: deployments
                    namespace: shop
                    name: orders
                    canary: {kind: canary, name: orders, version: '2.0', status: promoted, since: '2026-01-31T12:00:00Z'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/services/{service}/requests:
    get:
      operationId: getServiceRequests
      tags: [overview]
      summary: Get the requests of a service in the last 24 hours
      description: As its instances or its callers report them. Members keep them in memory. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/service'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Requests, errors and latency
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RequestCharts'}
              example:
                day: {start: '2026-01-30T12:10:00Z', resolution: PT10M, points: [{calls: 6000, errors: 3, p95Millis: 16.0}]}
                hour: {start: '2026-01-31T11:01:00Z', resolution: PT1M, points: [{calls: 600, errors: 0, p95Millis: 16.0}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/recent-changes:
    get:
      operationId: listRecentChanges
      tags: [overview]
      summary: List recent changes
      description: |
        Versions, events of gray releases, published change sets, maintenance that still lasts, and changes of instances: those
        that the caller may read. It is not the audit log, and omits denied requests. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: limit, in: query, description: 'Maximum changes', schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 20}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: What has changed last
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecentChanges'}
              example:
                revision: 42
                instancesSince: '2026-01-30T08:00:00Z'
                changes:
                  - at: '2026-01-31T12:00:00Z'
                    kind: instances
                    name: orders
                    number: 3
                    instance: {at: '2026-01-31T12:00:00Z', id: orders-9, kind: status, before: up, status: down, source: checked, weight: 1.0, check: readiness, detail: '503', revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/config-search:
    get:
      operationId: searchConfigs
      tags: [configuration]
      summary: Search configuration
      description: |
        In the current versions of all items. `text`: lines that contain it, ignoring case, or that set or refer to a property of that name. `path`: properties
        with that path in any spelling, or below it, in which `*` stands for one part; together with `text` those whose value contains it. `label`: in items
        with that label; alone, those items by their first line. A page
        reads a bounded amount of documents: it may hold few or no hits and yet have a `nextCursor`. Role reader.
      parameters:
        - name: text
          in: query
          description: What to look for
          schema: {type: string, minLength: 1, maxLength: 200}
        - name: path
          in: query
          description: Path of properties
          schema: {type: string, minLength: 1, maxLength: 200}
          example: 'spring.datasource.*'
        - name: namespace
          in: query
          description: Where to search, by default everywhere
          schema: {type: string}
        - name: label
          in: query
          description: 'A label of the item, name=value; repeatable, 32 at most'
          schema: {type: array, maxItems: 32, items: {type: string}}
          example: [team=shop]
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of hits
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigHitPage'}
              example:
                revision: 42
                items:
                  - namespace: default
                    name: orders
                    version: 4
                    line: 3
                    text: '  url: jdbc:postgresql://db/orders'
                    path: spring.datasource.url
                    value: jdbc:postgresql://db/orders
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/gray-releases:
    get:
      operationId: listGrayReleases
      tags: [configuration]
      summary: List the gray releases of an item, newest first
      description: The one that runs, and the last 20 that have ended. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: All of them
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GrayReleasePage'}
              example:
                revision: 42
                items:
                  - namespace: default
                    name: orders
                    version: 4
                    baseVersion: 3
                    number: 1
                    status: running
                    startedBy: ann
                    startedAt: '2026-01-31T12:00:00Z'
                    step: 1
                    stepSince: '2026-01-31T12:00:00Z'
                    steps: [{instances: ['orders-1:8080'], addresses: [], labels: {}, bake: PT2M}, {instances: [], addresses: [], labels: {zone: eu-1a}, percentage: 50, bake: PT10M}]
                    automatic: true
                    minClients: 0
                    maxErrorPercentage: 0
                    maxUnhealthyPercentage: 0
                    needsReason: false
                    adoption: {version: 4, clients: 1, fetched: 1, failed: 0, unhealthy: 0}
                    timeline:
                      - {at: '2026-01-31T12:00:00Z', by: ann, kind: started, step: 1, adoption: {version: 4, clients: 0, fetched: 0, failed: 0, unhealthy: 0}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: startGrayRelease
      tags: [configuration]
      summary: Start a gray release
      description: |
        `If-Match` names the current version that the caller has seen. The document gets the next number, and clients selected by the first
        step get it at once; all others keep the current version. When a step has baked the next one is made, and after the
        last one the document is published for all clients. It is rolled back by itself when more of those that have fetched it report
        errors than `maxErrorPercentage` allows, or more of those that use it are unhealthy than `maxUnhealthyPercentage` does.
        While it runs nothing else is changed of the item (409 `gray-release-running`). Where the namespace requires review it begins
        with a change set that was approved. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GrayReleaseRequest'}
            example:
              format: yaml
              content: "timeout: 5s\n"
              comment: longer time-outs
              steps:
                - {instances: ['orders-1:8080'], bake: PT2M}
                - {labels: {zone: eu-1a}, percentage: 50, bake: PT10M}
                - {percentage: 25, bake: PT30M}
      responses:
        '201':
          description: It runs
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GrayRelease'}
              example:
                namespace: default
                name: orders
                version: 4
                baseVersion: 3
                number: 1
                status: running
                startedBy: ann
                startedAt: '2026-01-31T12:00:00Z'
                step: 1
                stepSince: '2026-01-31T12:00:00Z'
                steps: [{instances: ['orders-1:8080'], addresses: [], labels: {}, bake: PT2M}, {instances: [], addresses: [], labels: {zone: eu-1a}, percentage: 50, bake: PT10M}]
                automatic: true
                minClients: 0
                maxErrorPercentage: 0
                maxUnhealthyPercentage: 0
                needsReason: false
                adoption: {version: 4, clients: 0, fetched: 0, failed: 0, unhealthy: 0}
                timeline:
                  - {at: '2026-01-31T12:00:00Z', by: ann, kind: started, step: 1, adoption: {version: 4, clients: 0, fetched: 0, failed: 0, unhealthy: 0}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/gray-releases/{version}:
    get:
      operationId: getGrayRelease
      tags: [configuration]
      summary: Get a gray release with its progress
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/grayVersion'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The gray release
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GrayRelease'}
              example:
                namespace: default
                name: orders
                version: 4
                baseVersion: 3
                number: 2
                status: rolled_back
                startedBy: ann
                startedAt: '2026-01-31T12:00:00Z'
                step: 1
                stepSince: '2026-01-31T12:00:00Z'
                steps: [{instances: ['orders-1:8080'], addresses: [], labels: {}, bake: PT2M}]
                automatic: true
                minClients: 0
                maxErrorPercentage: 0
                maxUnhealthyPercentage: 0
                needsReason: false
                adoption: {version: 4, clients: 0, fetched: 0, failed: 0, unhealthy: 0}
                timeline:
                  - at: '2026-01-31T12:00:00Z'
                    by: ann
                    kind: started
                    step: 1
                    adoption: {version: 4, clients: 0, fetched: 0, failed: 0, unhealthy: 0}
                  - at: '2026-01-31T12:00:02Z'
                    by: (automatic)
                    kind: rolled_back
                    step: 1
                    detail: '1 of 1 applications that have fetched it report errors, allowed are 0 %; orders-1:8080: timeout: expected Duration'
                    adoption: {version: 4, clients: 0, fetched: 1, failed: 1, unhealthy: 0}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GrayReleaseNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/gray-releases/{version}/actions:
    post:
      operationId: actOnGrayRelease
      tags: [configuration]
      summary: Advance or end a gray release
      description: |
        `If-Match` names the number of the gray release that the caller has seen; `abort` works without it.

        - `pause`: it stays at its step; it is still rolled back if need be
        - `resume`: it goes on, and its step bakes again
        - `advance`: the next step is made now
        - `promote`: the document is published for all clients, as the next version
        - `abort`: all clients return to the previous version. A user who is on call may abort, with the reason in `comment`

        Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/grayVersion'
        - $ref: '#/components/parameters/ifMatch'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GrayActionRequest'}
            example: {action: pause, comment: looking at a slow query}
      responses:
        '200':
          description: The gray release
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GrayRelease'}
              example:
                namespace: default
                name: orders
                version: 4
                baseVersion: 3
                number: 2
                status: paused
                startedBy: ann
                startedAt: '2026-01-31T12:00:00Z'
                step: 1
                stepSince: '2026-01-31T12:00:00Z'
                steps: [{instances: ['orders-1:8080'], addresses: [], labels: {}, bake: PT2M}, {instances: [], addresses: [], labels: {zone: eu-1a}, percentage: 50, bake: PT10M}]
                automatic: true
                minClients: 0
                maxErrorPercentage: 0
                maxUnhealthyPercentage: 0
                needsReason: false
                adoption: {version: 4, clients: 1, fetched: 1, failed: 0, unhealthy: 0}
                timeline:
                  - {at: '2026-01-31T12:00:00Z', by: ann, kind: started, step: 1, adoption: {version: 4, clients: 0, fetched: 0, failed: 0, unhealthy: 0}}
                  - {at: '2026-01-31T12:01:00Z', by: bob, kind: paused, step: 1, detail: looking at a slow query, adoption: {version: 4, clients: 1, fetched: 1, failed: 0, unhealthy: 0}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/GrayReleaseNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/VersionMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '428': {$ref: '#/components/responses/PreconditionRequired'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/adoption:
    get:
      operationId: getConfigAdoption
      tags: [configuration]
      summary: Get the adoption of the current version of an item
      description: |
        As applications report, whichever member they talk to; what they report to other members is a second old at most, and these
        name 30 applications each. Applications whose last report is older than three minutes do not count. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The adoption
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConfigAdoption'}
              example:
                namespace: default
                name: orders
                version: 4
                clients: 3
                fetched: 3
                applied: 2
                failed: 1
                versions:
                  - {version: 4, clients: 2, fetched: 3, failed: 1, unhealthy: 0}
                  - {version: 3, clients: 1, fetched: 0, failed: 0, unhealthy: 0}
                pending:
                  - client: orders-2:8080
                    application: orders
                    fetchedVersion: 4
                    appliedVersion: 3
                    errors: [{property: orders.limit, message: 'no number: ten'}]
                    reportedAt: '2026-01-31T12:00:00Z'
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-adoption:
    get:
      operationId: listConfigAdoption
      tags: [configuration]
      summary: List the adoption of all items, problems first
      description: |
        As applications report, whichever member they talk to. `failed` to `unused` count the items that `contains` and `label` ask for,
        whatever their status. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: contains
          in: query
          description: 'What the name, the owner, a label (key=value) or the comment of the current version contains; case is ignored'
          schema: {type: string, maxLength: 200}
        - name: label
          in: query
          description: 'A label of the item, name=value; repeatable, 32 at most'
          schema: {type: array, maxItems: 32, items: {type: string}}
          example: [team=shop]
        - name: status
          in: query
          description: The status of the items
          schema: {$ref: '#/components/schemas/AdoptionStatus'}
        - name: order
          in: query
          description: 'What comes first: what needs attention, the first by name, what was published last, or what most applications follow'
          schema: {type: string, enum: [need, name, published, clients], default: need}
        - name: offset
          in: query
          description: How many items to leave out first
          schema: {type: integer, format: int32, minimum: 0, default: 0}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Some of the items, and how many there are
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AdoptionOverview'}
              example:
                revision: 42
                items:
                  - namespace: default
                    name: orders
                    format: yaml
                    version: 4
                    comment: longer time-outs
                    publishedAt: '2026-01-31T11:59:00Z'
                    publishedBy: ann
                    owner: team-shop@example.com
                    labels: {team: shop}
                    status: failed
                    clients: 3
                    applied: 2
                    failed: 1
                    example:
                      client: orders-2:8080
                      application: orders
                      fetchedVersion: 4
                      appliedVersion: 3
                      errors: [{property: orders.limit, message: 'no number: ten'}]
                      reportedAt: '2026-01-31T12:00:00Z'
                failed: 1
                changing: 0
                applied: 7
                unused: 1
                labels: [{key: team, value: shop, items: 4}]
                complete: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/protocol-clients:
    get:
      operationId: listItemProtocolClients
      tags: [configuration]
      summary: List the clients of other protocols that read an item
      description: |
        Clients of Nacos, Apollo and Spring Cloud Config at all members, with the version that each has or was sent. Whether the
        application uses it is unknown. Members that do not respond within two seconds are named. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - {name: contains, in: query, description: 'Text in protocol, caller, address or application, in any case', schema: {type: string, maxLength: 200}}
        - {name: offset, in: query, description: How many clients to skip, schema: {type: integer, minimum: 0, default: 0}}
        - {name: limit, in: query, description: Maximum number of clients, schema: {type: integer, minimum: 0, maximum: 1000, default: 100}}
      responses:
        '200':
          description: A page of the clients
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemProtocolClients'}
              example:
                total: 1
                clients:
                  - {protocol: nacos, caller: orders, address: 10.0.0.9, application: orders, member: member-1, version: 4, reported: true, lastSeen: '2026-01-31T12:00:00Z'}
                complete: true
                unheardMembers: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/configs/{item}/clients:
    get:
      operationId: listItemClients
      tags: [configuration]
      summary: List the clients of an item with their versions
      description: |
        Includes healthy clients. All that report to the answering member are named, and 30 of those that talk to each other one.
        Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/item'
        - name: contains
          in: query
          description: What the registry id, or the name of the service, client or application contains; case is ignored
          schema: {type: string}
        - name: version
          in: query
          description: The version that they use, 0 for none
          schema: {type: integer, format: int64}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Some of them, and how many there are
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ItemClients'}
              example:
                namespace: default
                name: orders
                version: 4
                clients: 2
                named:
                  - {client: 'orders-2:8080', application: orders, fetchedVersion: 4, appliedVersion: 3, errors: [{property: orders.limit, message: 'no number: ten'}], reportedAt: '2026-01-31T12:00:00Z'}
                  - {client: 'orders-1:8080', application: orders, fetchedVersion: 4, appliedVersion: 4, errors: [], reportedAt: '2026-01-31T12:00:00Z'}
                complete: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ConfigNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-metadata/{application}/supplied/forecast:
    put:
      operationId: reportForecast
      tags: [configuration]
      summary: Report what a change of each property would do in an application
      description: |
        The editor shows it beside changed lines. A forecast expires: repeat it every five minutes. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/application'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ForecastRequest'}
            example:
              groups:
                - {state: in_effect, names: [orders.limit, 'logging.level.*']}
                - {state: needs_restart, detail: a running pool keeps its URL, names: [spring.datasource.url]}
      responses:
        '204':
          description: It is stored
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
  /api/v1/namespaces/{namespace}/config-reports/{client}:
    put:
      operationId: reportConfigDelivery
      tags: [configuration]
      summary: Report the configuration that an application has applied
      description: |
        Of all items of the namespace that the application follows, in place of its report before. A report counts for three
        minutes: repeat it every minute, and at once after a change. Kept in memory by the member that gets it, which takes 5,000
        of them in a second and rejects more with 503. Role reader for each item. A report counts toward the verdict on a gray release if
        the caller has the role application in the namespace, or is a registered instance of another.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/client'
        - {name: Prefer, in: header, description: 'return=representation, to learn when the next report is due', schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeliveryReportRequest'}
            example:
              application: orders
              healthy: true
              items:
                - name: orders
                  fetchedVersion: 4
                  appliedVersion: 3
                  errors: [{property: orders.limit, message: 'no number: ten'}]
                  properties:
                    - {name: orders.limit, state: rejected, detail: 'no number: ten', version: 4}
                    - {name: spring.datasource.url, state: needs_restart, detail: dataSource, version: 3}
              service: orders
              instance: '10.0.0.7:8080'
      responses:
        '200':
          description: It is kept. A step of a gray release advances only on a report from after its bake time
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RequestReportResult'}
              example: {interval: PT1M}
        '204':
          description: It is kept
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-starts/{application}:
    post:
      operationId: reportConfigStart
      tags: [configuration]
      summary: Report the versions that an instance runs with, or could not start with
      description: |
        New instances can fall back on them for a day, so repeat it every hour. Versions of a gray release are ignored until they
        are promoted. Role application for the service, and reader for each item.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/application'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StartReportRequest'}
            example: {profiles: [eu], build: 5f0c2a, versions: {default/orders: 1}, outcome: started}
      responses:
        '204':
          description: It is recorded
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/config-starts/{application}/advice:
    post:
      operationId: adviseConfigStart
      tags: [configuration]
      summary: Get the versions that a new instance can fall back on
      description: |
        Changes nothing. Read the versions with `restored=true`. Role reader for each item in `versions`.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/application'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StartReportRequest'}
            example: {profiles: [eu], build: 5f0c2a, versions: {default/orders: 3}, denied: [default/orders-eu]}
      responses:
        '200':
          description: The advice
          content:
            application/json:
              schema: {$ref: '#/components/schemas/StartAdvice'}
              example: {running: {default/orders: 2}, started: {default/orders: 1}, absent: [default/orders-eu]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/key-trees:
    get:
      operationId: listKeyTrees
      tags: [keys]
      summary: List key trees
      description: |
        Each kind of client has a tree of its own. Counts what the caller may read. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: All trees
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyTrees'}
              example: {revision: 42, trees: [{name: keys, writable: true, count: 263, leased: 5}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/keys:
    get:
      operationId: listKeys
      tags: [keys]
      summary: List keys by prefix or directory
      description: |
        Leaves out what the caller may not read. A page of large values ends before its limit; only the last one has no `nextCursor`.
        Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/keyPrefix'
        - $ref: '#/components/parameters/tree'
        - {name: delimiter, in: query, description: 'Gathers keys with a further slash after the prefix in directories', schema: {type: string, enum: [/]}}
        - {name: sort, in: query, description: 'What keys are sorted by; unless by key, directories come first', schema: {type: string, enum: [key, created, modified], default: key}}
        - {name: order, in: query, description: 'The direction', schema: {type: string, enum: [ascending, descending], default: ascending}}
        - {name: contains, in: query, description: 'Only keys whose name or value has this text', schema: {type: string}}
        - {name: leased, in: query, description: 'Only keys with a lease', schema: {type: boolean, default: false}}
        - {name: changedAfter, in: query, description: 'Only keys that were written after this revision', schema: {type: integer, format: int64, minimum: 0}}
        - {name: count, in: query, description: 'Whether to count all keys with the prefix', schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/valueBytes'
        - $ref: '#/components/parameters/keyRevision'
        - $ref: '#/components/parameters/limit'
        - {name: cursor, in: query, description: 'The `nextCursor` of the previous page; opaque', schema: {type: string}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyListing'}
              example: {revision: 42, items: [{key: features/search, value: 'on', size: 2, version: 1, createRevision: 42, modRevision: 42}], directories: []}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteKeys
      tags: [keys]
      summary: Delete all keys with a prefix
      description: |
        At one revision. Role application, on the whole prefix.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/keyPrefix'
        - {name: all, in: query, description: 'In place of a prefix: all keys', schema: {type: boolean, default: false}}
        - {name: unchangedSince, in: query, description: 'Only if none of the keys was written after this revision', schema: {type: integer, format: int64, minimum: 0}}
        - $ref: '#/components/parameters/tree'
      responses:
        '200':
          description: They are gone
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeysDeleted'}
              example: {revision: 43, deleted: 14}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/KeyMismatch'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/keys/{path}:
    get:
      operationId: getKey
      tags: [keys]
      summary: Get a key
      description: |
        Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/keyPath'
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/tree'
        - {name: raw, in: query, description: 'Whether the response is the whole value and nothing else', schema: {type: boolean, default: false}}
        - $ref: '#/components/parameters/valueBytes'
        - $ref: '#/components/parameters/keyRevision'
        - $ref: '#/components/parameters/keyIfNoneMatch'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The key
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}, ETag: {$ref: '#/components/headers/KeyTag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyEntry'}
              example: {key: features/search, value: 'on', size: 2, version: 1, createRevision: 42, modRevision: 42}
            application/octet-stream:
              schema: {type: string, format: binary}
        '304': {$ref: '#/components/responses/KeyNotModified'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/KeyNotFound'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putKey
      tags: [keys]
      summary: Set a key
      description: |
        Without `ttl` or `lease` the key has no lease afterwards. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/keyPath'
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/keyTtl'
        - {name: lease, in: query, description: 'In place of `ttl`: a lease that was granted, or `keep` for the one that the key has', schema: {type: string}, example: keep}
        - $ref: '#/components/parameters/keyIfMatch'
        - $ref: '#/components/parameters/ifValue'
        - $ref: '#/components/parameters/keyIfNoneMatch'
        - $ref: '#/components/parameters/tree'
      requestBody:
        required: true
        description: The value, whatever media type the request names
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: It was replaced
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}, ETag: {$ref: '#/components/headers/KeyTag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyWritten'}
              example: {key: features/search, revision: 43, version: 2}
        '201':
          description: It is new
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}, ETag: {$ref: '#/components/headers/KeyTag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyWritten'}
              example: {key: features/search, revision: 42, version: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/KeyNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/KeyMismatch'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: appendKey
      tags: [keys]
      summary: Create a sequential key in a directory
      description: |
        The new key is the given one, a slash unless it ends with one, and 20 digits. It sorts after all that were made there in
        this way. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/keyPath'
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/keyTtl'
      requestBody:
        required: true
        description: The value, whatever media type the request names
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '201':
          description: The new key
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}, ETag: {$ref: '#/components/headers/KeyTag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyWritten'}
              example: {key: jobs/00000000000000000042, revision: 42, version: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteKey
      tags: [keys]
      summary: Delete a key
      description: |
        Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/keyPath'
        - $ref: '#/components/parameters/key'
        - $ref: '#/components/parameters/keyIfMatch'
        - $ref: '#/components/parameters/ifValue'
        - $ref: '#/components/parameters/tree'
      responses:
        '204':
          description: It is gone
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/KeyNotFound'}
        '412': {$ref: '#/components/responses/KeyMismatch'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/key-history:
    get:
      operationId: listKeyHistory
      tags: [keys]
      summary: Get the history of a key
      description: |
        Newest first, with deletions, as far as the history is kept. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: key, in: query, description: 'The key', schema: {type: string}, required: true, example: features/search}
        - $ref: '#/components/parameters/tree'
        - $ref: '#/components/parameters/valueBytes'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyChangePage'}
              example: {revision: 43, items: [{namespace: default, key: features/search, revision: 43}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/key-transactions:
    post:
      operationId: transactKeys
      tags: [keys]
      summary: Run a transaction on keys
      description: |
        Conditions that do not hold are no failure: the response says which operations were executed. Role reader for what is
        compared or read, and application for what either branch would change.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyTransactionRequest'}
            example:
              when: [{key: schema/version, value: '6'}]
              then: [{action: put, key: schema/version, value: '7'}]
              otherwise: [{action: get, key: schema/version}]
      responses:
        '200':
          description: The result
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyTransactionResult'}
              example: {revision: 43, succeeded: true, results: [{count: 1, items: []}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/KeyNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/key-leases:
    post:
      operationId: grantKeyLease
      tags: [keys]
      summary: Grant a lease
      description: |
        Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: ttl, in: query, description: 'Whole seconds, as a number or in ISO 8601', schema: {type: string}, required: true, example: PT30S}
      responses:
        '201':
          description: The lease
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyLease'}
              example: {id: 694d7a1c0b3e5f21, ttl: PT30S, remaining: PT30S}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/key-leases/{lease}:
    get:
      operationId: getKeyLease
      tags: [keys]
      summary: Get a lease
      description: |
        The leader is asked. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/lease'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The lease
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyLease'}
              example: {id: 694d7a1c0b3e5f21, ttl: PT30S, remaining: PT12S}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/KeyNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: revokeKeyLease
      tags: [keys]
      summary: Revoke a lease and delete its keys
      description: |
        Role application, on all its keys.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/lease'
      responses:
        '204':
          description: It has ended
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/KeyNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/key-leases/{lease}/keep-alive:
    put:
      operationId: renewKeyLease
      tags: [keys]
      summary: Renew a lease
      description: |
        Changes no key and wakes no watch. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/lease'
      responses:
        '200':
          description: The lease
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyLease'}
              example: {id: 694d7a1c0b3e5f21, ttl: PT30S, remaining: PT30S}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/KeyNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/watch:
    post:
      operationId: watch
      tags: [watch]
      summary: Watch services, configuration and keys in one stream
      description: |
        Server-sent events, each with its revision as `id` and one line of JSON as `data`. First, unless `since` is given, a
        `snapshot` (WatchSnapshot); then a `change` (WatchChange) for each revision that touched what is watched, in order
        and without gaps; and `progress` (WatchProgress) at least every 10 s. When the stream ends, for whatever reason,
        resume with the last id as `since`; when the changes since then are no longer kept the response is 410, and a new
        snapshot is due. A reader that leaves too much unread is cut off. A stream ends after an hour at the latest, and as
        soon as the reader's permissions are reduced. A reader that gives itself a name (`subscriber`) acknowledges what
        it has applied, and is waited for when an instance is drained. Role reader.
      parameters:
        - {name: Roster-Movable, in: header, description: 'With `true`, the stream may have events `move` (WatchMove, without `id`), which ask the client to resume at another member. The stream stays open. Agents send `agent`.', schema: {type: string}, example: 'true'}
        - {name: Roster-Move-To, in: header, description: 'The `member` of a `move` event. Any other member responds with 409 and closes the connection.', schema: {type: string}, example: member-1}
        - {name: Roster-Log-Levels-For, in: header, description: 'An instance, as `namespace/service/id`. If the caller may register it, the stream also has events `log-levels` (InstanceLogLevels, without `id`): one at the start and one after each change. The body may then be empty.', schema: {type: string}, example: default/inventory/inventory-0:8081}
        - {name: Roster-Instance, in: header, description: 'The instance of the caller, as `namespace/service/id`. If the caller may register it, closes the stream and does not reconnect within a second, it is no longer offered until its next stream or heartbeat.', schema: {type: string}, example: default/inventory/inventory-0:8081}
        - {name: Roster-Merged-For, in: header, description: 'For a request with `since`: up to 32 clients that share this stream, separated by commas, each as `subscriber;acknowledged revision;instance for log levels`. The stream ends before a gray release step or a change of their log levels. Agents send it.', schema: {type: string}}
        - {name: Roster-Unlisted, in: header, description: 'For a request without `subscriber`: `true` leaves the stream out of subscriber lists and the dependency graph. Read-only clients send it.', schema: {type: string}, example: 'true'}
        - {name: Roster-Snapshot-For, in: header, description: 'For a request without `subscriber`: get the gray versions of this subscriber, without replacing its stream. Agents send it.', schema: {type: string}}
        - $ref: '#/components/parameters/secrets'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WatchRequest'}
            example:
              services: [{name: inventory}]
              configs: [{namespace: default, name: orders}]
      responses:
        '200':
          description: The stream
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            Roster-Merged-Watches: {description: 'The name for acknowledgements of each client in `Roster-Merged-For`', schema: {type: string}}
            Roster-Watch: {description: 'Names the stream, for acknowledgements', required: true, schema: {type: string}}
          content:
            text/event-stream:
              schema: {type: string}
              example: |
                id: 42
                event: snapshot
                data: {"revision":42,"services":[],"configs":[{"namespace":"default","name":"orders"}],"keys":[]}

                id: 50
                event: progress
                data: {"revision":50}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/watch/{watch}/acknowledgement:
    put:
      operationId: acknowledge
      tags: [watch]
      summary: Acknowledge a revision of a stream
      description: |
        The reader has applied all events of the stream up to the revision, and acts by them. Any member takes it. A revision that
        is lower than one before changes nothing. Role reader.
      parameters:
        - {name: watch, in: path, required: true, description: The header `Roster-Watch` of the stream, schema: {type: string}, example: 7c3f9a01d2b4e655-member-1}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AcknowledgementRequest'}
            example: {revision: 42}
      responses:
        '204':
          description: It is noted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/WatchNotFound'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-keys:
    get:
      operationId: getSecretKeys
      tags: [configuration]
      summary: List the data keys that encrypt secrets
      description: Never the keys themselves. Shows how far a rotation is. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The keys, the newest first
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretKeys'}
              example:
                namespace: default
                current: 8f14e45fceea167a
                keys:
                  - {id: 8f14e45fceea167a, number: 2, createdAt: '2026-01-31T12:00:00Z', createdBy: ann, masterKey: 0cc175b9c0f1b6a8, usable: true}
                  - {id: 92eb5ffee6ae2fec, number: 1, createdAt: '2025-06-30T09:00:00Z', createdBy: (first secret), masterKey: 0cc175b9c0f1b6a8, usable: true}
                rotation: {key: 8f14e45fceea167a, startedAt: '2026-01-31T12:00:00Z', checked: 400, reencrypted: 12, unreadable: 0}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/secret-keys/rotation:
    post:
      operationId: rotateSecretKey
      tags: [configuration]
      summary: Rotate the data key of a namespace
      description: |
        From then on the new key encrypts. What older ones have encrypted, history and drafts included, is re-encrypted in the
        background; meanwhile everything decrypts as before, and watches are not notified. `409 conflict` if the namespace has no
        secret. Role admin.
      parameters:
        - $ref: '#/components/parameters/namespace'
      responses:
        '200':
          description: The keys, the new one first
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecretKeys'}
              example:
                namespace: default
                current: 8f14e45fceea167a
                keys:
                  - {id: 8f14e45fceea167a, number: 2, createdAt: '2026-01-31T12:00:00Z', createdBy: ann, masterKey: 0cc175b9c0f1b6a8, usable: true}
                  - {id: 92eb5ffee6ae2fec, number: 1, createdAt: '2025-06-30T09:00:00Z', createdBy: (first secret), masterKey: 0cc175b9c0f1b6a8, usable: true}
                rotation: {key: 8f14e45fceea167a, startedAt: '2026-01-31T12:00:00Z', checked: 0, reencrypted: 0, unreadable: 0}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/secret-master-key/rotation:
    post:
      operationId: rotateMasterKey
      tags: [configuration]
      summary: Rewrap all data keys with the current master key
      description: |
        A member on its own that was given no master key makes a new one first. Otherwise first put the new master key in front on all
        members. Wraps 500 data keys at most: call again while `remaining` is not 0.
        Role admin.
      responses:
        '200':
          description: What was done
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MasterKeyRotation'}
              example: {masterKey: 0cc175b9c0f1b6a8, rewrapped: 12, remaining: 0}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/audit:
    get:
      operationId: listAuditRecords
      tags: [access]
      summary: Read the audit log, newest first
      description: |
        A page looks at 5,000 entries at most, so there may be a `nextCursor` though nothing was found yet. Entries of the last
        second may be missing. Role admin.
      parameters:
        - {name: user, in: query, description: Name of the user, schema: {type: string, maxLength: 200}}
        - {name: action, in: query, description: 'What the action begins with, such as `config.`; separate several prefixes with commas', schema: {type: string, maxLength: 200}}
        - {name: outcome, in: query, description: '`done`, the code of a problem, or `refused` for any problem', schema: {type: string, maxLength: 200}}
        - {name: namespace, in: query, description: The namespace of the target or the source of a promotion or copy, schema: {type: string, maxLength: 200}}
        - {name: target, in: query, description: 'What a name of the target has, ignoring case', schema: {type: string, maxLength: 200}}
        - {name: from, in: query, description: No earlier, schema: {type: string, format: date-time}}
        - {name: to, in: query, description: Earlier than this, schema: {type: string, format: date-time}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
      responses:
        '200':
          description: A page
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditRecordPage'}
              example:
                revision: 42
                items:
                  - number: 408
                    revision: 42
                    at: '2026-01-31T12:00:00Z'
                    member: roster-0
                    caller: ann
                    known: true
                    role: editor
                    address: 10.0.0.7
                    requestId: 4bf92f3577b34da6
                    action: config.publish
                    target: {namespace: default, item: orders}
                    outcome: done
                    changes:
                      - {what: item default/orders, before: 'version 1, sha256 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b', after: 'version 2, sha256 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08'}
                    previousHash: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                    hash: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/audit/verification:
    get:
      operationId: verifyAuditLog
      tags: [access]
      summary: Verify the hash chain of the audit log
      description: |
        Computes the hash of every entry that is kept and compares it, and its link to the one before. Role admin.
      responses:
        '200':
          description: The result; also if an entry does not fit
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AuditVerification'}
              example:
                intact: false
                first: 1
                last: 812
                verified: 407
                head: 3a7bd3e2360a3d29eea436fcfb7e44c735d117c42d1c1835420b6b9942dd4f1b
                pending: 0
                badEntry: 408
                problem: 'it was changed: its hash is another'
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/identity:
    get:
      operationId: getIdentity
      tags: [access]
      summary: Get the identity of the caller
      description: Any role.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Name and role
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Identity'}
              example: {name: ann, role: editor, secrets: false, secretNamespaces: [shop]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/identity/permissions:
    get:
      operationId: getPermissions
      tags: [access]
      summary: Get what the caller may do
      description: |
        Any role. Roles, groups, patterns, owners, on-call duties and the limit of a token are already resolved, so a client
        only looks up names. The console shows its actions by this response.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The permissions
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Permissions'}
              example:
                identity: {name: ann, role: reader, grants: [], secrets: false, secretNamespaces: []}
                everywhere: []
                somewhere: [read_items]
                granted: [{namespaces: [shop], held: [{permission: read_items, general: true, names: {orders: true}, prefixes: {orders-: true}}]}]
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/sign-in-options:
    get:
      operationId: getSignInOptions
      tags: [access]
      summary: Get the command line's settings for single sign-on
      description: Needs no credentials.
      security: []
      responses:
        '200':
          description: The options, without `oidc` unless `roster.security.oidc.cli.client-id` is set
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignInOptions'}
              example:
                oidc: {issuer: 'https://sso.example.org', clientId: roster-cli, scope: [openid], authorizationParameters: [], redirectUri: 'http://127.0.0.1/callback', opaqueAccessTokens: false}
        '500': {$ref: '#/components/responses/InternalError'}

  /api/v1/users:
    get:
      operationId: listUsers
      tags: [access]
      summary: List users
      description: Role admin.
      parameters:
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of users
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UserPage'}
              example:
                revision: 42
                items: [{name: ann, role: editor, createdAt: '2026-01-31T12:00:00Z', secrets: false, secretNamespaces: [shop]}]
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/users/{user}:
    put:
      operationId: putUser
      tags: [access]
      summary: Create or update a user
      description: |
        Role admin; all users may change their own password, with `role` left out, by name and current password: no token changes
        that of its user. A new password ends the user's sessions in the console. If another admin sets it, that also revokes
        the user's tokens, unless `keepTokens` is true. The last admin keeps the role.
      parameters:
        - $ref: '#/components/parameters/user'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UserRequest'}
            example: {role: editor, password: correct horse battery}
      responses:
        '200':
          description: The user was changed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        '201':
          description: The user is new
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteUser
      tags: [access]
      summary: Delete a user with their own tokens
      description: Role admin. The last admin stays.
      parameters:
        - $ref: '#/components/parameters/user'
      responses:
        '200':
          description: Deleted. These tokens of applications and pipelines, which the person has issued, stay valid; replace them
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TokenPage'}
        '204':
          description: The user is deleted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/UserNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/accounts:
    get:
      operationId: listAccounts
      tags: [access]
      summary: List the accounts of identity providers
      description: |
        Role admin. An account is stored at its first sign-in.
      parameters:
        - {name: search, in: query, description: 'Part of a name, a former name or an email address', schema: {type: string}, example: eve}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of the list
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountPage'}
              example: {revision: 42, items: [{name: eve@sso, issuer: 'https://sso.example.org', subject: '1234', formerNames: [], emails: []}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/accounts/{account}:
    get:
      operationId: getAccount
      tags: [access]
      summary: Get an account, and the person's other accounts
      description: |
        Role admin. An external name that has not signed in has no `subject`.
      parameters:
        - $ref: '#/components/parameters/account'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The current state
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
              example: {name: eve@sso, issuer: 'https://sso.example.org', subject: '1234', formerNames: [], emails: [], samePerson: []}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/UserNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteAccount
      tags: [access]
      summary: Delete an external account with its sessions and tokens
      description: |
        Role admin. The person can sign in again. Whoever uses one of its names next counts as the author of what was done under
        that name. A blocked account cannot be deleted.
      parameters:
        - $ref: '#/components/parameters/account'
      responses:
        '200':
          description: Deleted. These tokens of applications and pipelines, which the person has issued, stay valid; replace them
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TokenPage'}
        '204':
          description: Done
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/accounts/{account}/console-sessions:
    delete:
      operationId: endConsoleSessions
      tags: [access]
      summary: End all console sessions of an account
      description: |
        Role admin.
      parameters:
        - $ref: '#/components/parameters/account'
      responses:
        '204':
          description: Done
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/UserNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/blocked-names:
    get:
      operationId: getBlockedNames
      tags: [access]
      summary: Get the names of blocked people
      description: Any role. A global admin gets all, the admin of a namespace the local users with a role there, and others none.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The names
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BlockedNames'}
              example: {names: [eve]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/blocks:
    get:
      operationId: listBlocks
      tags: [access]
      summary: List blocked people
      description: |
        Role admin.
      parameters:
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of the list
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BlockPage'}
              example: {revision: 42, items: [{name: eve@sso, by: admin, at: '2026-01-31T12:00:00Z'}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/blocks/{account}:
    put:
      operationId: putBlock
      tags: [access]
      summary: Block a person
      description: |
        Role admin. All accounts of the person get 401, their console sessions and streams end, and their pending approvals are
        held. Local admins are never blocked, and callers cannot block themselves.
      parameters:
        - $ref: '#/components/parameters/account'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BlockRequest'}
            example: {reason: Left the company}
      responses:
        '200':
          description: The current state
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
              example: {name: eve@sso, formerNames: [], emails: [], block: {name: eve@sso, by: admin, at: '2026-01-31T12:00:00Z'}, samePerson: [eve@ldap]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/UserNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteBlock
      tags: [access]
      summary: Unblock a person
      description: |
        Role admin. Tokens and approvals count again. Succeeds if the account is not blocked.
      parameters:
        - $ref: '#/components/parameters/account'
      responses:
        '204':
          description: Done
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/same-person-rule:
    get:
      operationId: getSamePersonRule
      tags: [access]
      summary: Get the rule for which accounts are one person
      description: |
        Role admin.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The current state
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SamePersonRule'}
              example: {byName: true, byEmail: true, people: [[eve@sso, esmith@ldap]]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putSamePersonRule
      tags: [access]
      summary: Replace the rule for which accounts are one person
      description: |
        Role admin. It applies to existing blocks and pending approvals too.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SamePersonRule'}
            example: {byName: true, byEmail: true, people: [[eve@sso, esmith@ldap]]}
      responses:
        '200':
          description: The current state
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SamePersonRule'}
              example: {byName: true, byEmail: true, people: [[eve@sso, esmith@ldap]]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/console-sessions:
    get:
      operationId: listConsoleSessions
      tags: [access]
      summary: List console sessions
      description: |
        Role admin.
      parameters:
        - {name: user, in: query, description: Only those of this account, schema: {type: string}, example: eve@sso}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of the list
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsoleSessionInfoPage'}
              example: {revision: 42, items: [{id: 9f86d081884c7d65, user: eve@sso, openedAt: '2026-01-31T12:00:00Z', usedAt: '2026-01-31T12:00:00Z'}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/console-sessions/{consoleSession}:
    delete:
      operationId: endConsoleSession
      tags: [access]
      summary: End a console session
      description: |
        Role admin.
      parameters:
        - {name: consoleSession, in: path, required: true, schema: {type: string}, example: 9f86d081884c7d65}
      responses:
        '204':
          description: Done
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/tokens:
    post:
      operationId: issueToken
      tags: [access]
      summary: Issue a token
      description: |
        Any role; the token may do at most what the caller may. One that is asked for with a token lives no longer than that one,
        and ends with it. The secret is shown this once.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TokenRequest'}
            example: {description: orders in production, role: application, ttl: P90D, secretNamespaces: [shop]}
      responses:
        '201':
          description: The token with its secret
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IssuedToken'}
              example:
                secret: rst_3qX0m1b2oK9l7v5f4c8d6e1a2s3d4f5g6h7j8k9l0qw
                token:
                  id: 7f3a9c1e5b2d4860
                  user: ann
                  role: application
                  description: orders in production
                  createdAt: '2026-01-31T12:00:00Z'
                  expiresAt: '2026-05-01T12:00:00Z'
                  secrets: false
                  secretNamespaces: [shop]
                  grants: []
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: listTokens
      tags: [access]
      summary: List tokens without their secrets
      description: Any role; admins see those of all users, others their own.
      parameters:
        - {name: issuer, in: query, description: 'Only the tokens that this user has issued, also after the user''s removal', schema: {type: string}, example: eve}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of tokens
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TokenPage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/tokens/{token}:
    delete:
      operationId: revokeToken
      tags: [access]
      summary: Revoke a token
      description: |
        Any role for own tokens, role admin for those of others. `current` names the token of the request. Tokens that it has
        made end with it. A token cannot revoke or narrow one with a higher role or broader grants.
      parameters:
        - $ref: '#/components/parameters/token'
      responses:
        '204':
          description: It is revoked
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/TokenNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/tokens/{token}/narrowing:
    post:
      operationId: narrowToken
      tags: [access]
      summary: Remove unused permissions from a token
      description: |
        Any role for own tokens, role admin for those of others. The token keeps its secret; from now on it may do at most what `use`
        says, in the namespaces that it names.
      parameters:
        - $ref: '#/components/parameters/token'
      responses:
        '200':
          description: The token as it is now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Token'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/TokenNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/tokens/current/renewal:
    post:
      operationId: renewToken
      tags: [access]
      summary: Renew an application token
      description: |
        Any role, for a token that an admin has made renewable. The successor may do the same and is valid for as long as the first one was,
        but never beyond `renewableUntil`. The current token goes on until its own end; revoking one of them ends
        all.
      responses:
        '201':
          description: The token with its secret
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IssuedToken'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/tokens/current/extension:
    post:
      operationId: extendToken
      tags: [access]
      summary: Extend an application token
      description: |
        Any role, for a token that an admin has made renewable. The token itself then lasts until `renewableUntil`. This is for
        a holder that cannot store a successor.
      responses:
        '200':
          description: The token
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Token'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/console-session:
    post:
      operationId: openConsoleSession
      tags: [access]
      summary: Store a session of the console
      description: |
        Any role, with a user's token whose description is `console` or a person's token from an identity provider. A `console` token
        is revoked when the session ends. A user's 101st session ends their least recently used one.
      parameters:
        - $ref: '#/components/parameters/consoleSession'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConsoleSessionRequest'}
            example: {data: c2Vzc2lvbg, idleTimeout: PT30M}
      responses:
        '201':
          description: The session
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsoleSessionState'}
              example: {data: c2Vzc2lvbg, version: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    get:
      operationId: getConsoleSession
      tags: [access]
      summary: Get a session of the console
      description: |
        It needs no credentials but the handle. Reading counts as a use of the session.
      security: []
      parameters:
        - $ref: '#/components/parameters/consoleSession'
      responses:
        '200':
          description: The session
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsoleSessionState'}
              example: {data: c2Vzc2lvbg, version: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: replaceConsoleSession
      tags: [access]
      summary: Replace the data of a session of the console
      description: |
        Any role, for the caller's own session. It also unlocks the session.
      parameters:
        - $ref: '#/components/parameters/consoleSession'
        - {name: version, in: query, required: true, description: The version that was read, schema: {type: integer, format: int64}, example: 1}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConsoleSessionRequest'}
            example: {data: c2Vzc2lvbg, idleTimeout: PT30M}
      responses:
        '200':
          description: The session
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ConsoleSessionState'}
              example: {data: c2Vzc2lvbg, version: 1}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: closeConsoleSession
      tags: [access]
      summary: End a session of the console
      description: |
        It needs no credentials but the handle. The session's `console` token is revoked.
      security: []
      parameters:
        - $ref: '#/components/parameters/consoleSession'
      responses:
        '204': {description: There is no such session any more}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/console-session/lock:
    post:
      operationId: lockConsoleSession
      tags: [access]
      summary: Lock a session of the console
      description: |
        It needs no credentials but the handle. The lock lasts 15 s or until the data is replaced, so that only one console uses a
        refresh token.
      security: []
      parameters:
        - $ref: '#/components/parameters/consoleSession'
        - {name: version, in: query, required: true, description: The version that was read, schema: {type: integer, format: int64}, example: 1}
      responses:
        '204': {description: The caller has the lock}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/manifests:
    get:
      operationId: exportManifests
      tags: [access]
      summary: Export namespaces, access, Git sources and service definitions as YAML
      description: Has what the caller administers, without secrets and without the objects of the set `deployment`. Role admin.
      parameters:
        - {name: namespace, in: query, description: 'Only this namespace, without users and groups', schema: {type: string}}
      responses:
        '200':
          description: The files
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ManifestFiles'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: applyManifests
      tags: [access]
      summary: Apply YAML manifests
      description: |
        Validates all files first. With 400 nothing has changed, and each violation has a file as its field, with line and column. After
        `outcome-unknown` some changes may have been made: repeat the request. Admins of a namespace can apply its objects. Role admin.
      parameters:
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ApplyRequest'}
            example: {files: {shop.yaml: 'namespaces: {}'}, set: platform}
      responses:
        '200':
          description: The changes that were made
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApplyResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/manifests/preview:
    post:
      operationId: previewManifests
      tags: [access]
      summary: Preview YAML manifests
      description: Validates and compares as applying does, and changes nothing. Role admin.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ApplyRequest'}
            example: {files: {shop.yaml: 'namespaces: {}'}, set: platform}
      responses:
        '200':
          description: The changes that would be made
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApplyResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/groups:
    get:
      operationId: listGroups
      tags: [access]
      summary: List groups
      description: Role admin.
      parameters:
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of groups
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GroupPage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/groups/{group}:
    put:
      operationId: putGroup
      tags: [access]
      summary: Create or update a group
      description: Role admin. Members may do what the group may, besides what they may anyway.
      parameters:
        - $ref: '#/components/parameters/group'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GroupRequest'}
            example: {role: none, members: [ann]}
      responses:
        '200':
          description: The group as it is now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Group'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteGroup
      tags: [access]
      summary: Delete a group and its grants
      description: Role admin. Its members stay.
      parameters:
        - $ref: '#/components/parameters/group'
      responses:
        '204':
          description: The group is deleted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/grants/{holder}:
    get:
      operationId: listGrantsOf
      tags: [access]
      summary: List the grants of a holder in all namespaces
      description: Role admin. For a user, that of the groups is in it too.
      parameters:
        - $ref: '#/components/parameters/holder'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of namespaces
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolderGrantsPage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/grants:
    get:
      operationId: listGrants
      tags: [access]
      summary: List the grants in a namespace
      description: Role admin in the namespace. Includes the grants on patterns that apply in it.
      parameters:
        - $ref: '#/components/parameters/namespaceOrPattern'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of holders
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolderGrantsPage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/grants/{holder}:
    get:
      operationId: getGrants
      tags: [access]
      summary: Get the grants of a user, group or application
      description: Role admin in the namespace.
      parameters:
        - $ref: '#/components/parameters/namespaceOrPattern'
        - $ref: '#/components/parameters/holder'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: What was granted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolderGrants'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putGrants
      tags: [access]
      summary: Set the grants of a user, group or application
      description: Role admin in the namespace. The request replaces what was granted before.
      parameters:
        - $ref: '#/components/parameters/namespaceOrPattern'
        - $ref: '#/components/parameters/holder'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GrantsRequest'}
            example: {grants: [{role: editor, kind: items, name: orders-*}]}
      responses:
        '200':
          description: What was granted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolderGrants'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteGrants
      tags: [access]
      summary: Revoke the grants of a user, group or application
      description: Role admin in the namespace. A role that they have everywhere stays.
      parameters:
        - $ref: '#/components/parameters/namespaceOrPattern'
        - $ref: '#/components/parameters/holder'
        - name: revision
          in: query
          description: 'That of the grants that the caller has seen: others are not taken away then'
          schema: {type: integer, format: int64, minimum: 0}
          example: 42
      responses:
        '204':
          description: Nothing is granted any more
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/access:
    get:
      operationId: whoMay
      tags: [access]
      summary: List who has a permission
      description: |
        Role admin in the namespace. Names users, groups and applications with what it follows from; members of groups are not named one by
        one.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - name: role
          in: query
          required: true
          description: The minimum role
          schema: {type: string, enum: [reader, application, editor, admin]}
          example: editor
        - name: kind
          in: query
          description: To which things; left out for the whole namespace
          schema: {type: string, enum: [services, items, keys, kv]}
          example: items
        - name: name
          in: query
          description: To which of them; left out for all
          schema: {type: string, minLength: 1, maxLength: 128}
          example: orders
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Who may
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccessReport'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/quota:
    get:
      operationId: getQuota
      tags: [access]
      summary: Get the quota of a namespace
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The quota; what is absent has no limit of its own
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Quota'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: putQuota
      tags: [access]
      summary: Set the quota of a namespace
      description: Role admin everywhere. What there is beyond a new limit stays.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Quota'}
            example: {instances: 2000, items: 500}
      responses:
        '200':
          description: The quota as it is now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Quota'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/applications:
    get:
      operationId: listApplications
      tags: [access]
      summary: List applications
      description: Role admin in the namespace.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of applications
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApplicationPage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/applications/{application}:
    put:
      operationId: putApplication
      tags: [access]
      summary: Create or update an application
      description: |
        Role admin in the namespace. The application may register instances of the service of its name, find all services of the namespace,
        read the items `application` and those of its own name, with those of its profiles, and use locks and the like that are called after it.
        The name of a retired application with items or secrets needs the confirmation `retired:NAMESPACE/NAME`.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/application'
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ApplicationRequest'}
            example: {profiles: [production]}
      responses:
        '200':
          description: The application as it is now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Application'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: deleteApplication
      tags: [access]
      summary: Delete an application's account with its tokens, grants and supplied metadata
      description: Role admin in the namespace; for a pipeline, a global admin. Instances that use the account lose their registration. Items stay, unless you retire the application instead.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/application'
        - $ref: '#/components/parameters/previewDeletion'
        - $ref: '#/components/parameters/confirm'
      responses:
        '200':
          description: The preview
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Deletion'}
        '204':
          description: The application is deleted
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/applications/{application}/retire:
    post:
      operationId: retireApplication
      tags: [access]
      summary: Retire an application with its account, tokens, grants, items and service
      description: |
        Role admin in each environment. Where review is required, a change set asks to delete the items; where Git is followed, the
        response names their files. Repeat the request to complete it.
      parameters:
        - $ref: '#/components/parameters/application'
        - {name: namespace, in: query, description: The one environment; required unless `allEnvironments` is true, schema: {$ref: '#/components/schemas/NamespaceName'}, example: default}
        - {name: allEnvironments, in: query, description: 'With true, every environment in which the caller sees it', schema: {type: boolean, default: false}, example: false}
        - $ref: '#/components/parameters/previewDeletion'
        - $ref: '#/components/parameters/confirm'
      responses:
        '200':
          description: What goes, and what remains
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Retirement'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/applications/{application}/onboarding:
    post:
      operationId: onboardApplication
      tags: [access]
      summary: Set an application up with its team, grants and tokens
      description: |
        Role admin in each environment; a global admin to create the team. It adds what is missing; a rejected request changes nothing. A token lasts a year;
        with a password or single sign-on it is renewable for three. A new environment, the name of a retired application, and items that the
        owners of another application would lose each need a confirmation.
      parameters:
        - $ref: '#/components/parameters/application'
        - $ref: '#/components/parameters/confirm'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OnboardingRequest'}
            example: {namespaces: [default], profiles: [production]}
      responses:
        '200':
          description: What was added
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OnboardingResult'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/applications/{application}/undelete:
    post:
      operationId: undeleteApplication
      tags: [access]
      summary: Bring a retired application back, without its tokens
      description: Role admin in each environment. A grant comes back only if the caller may give it.
      parameters:
        - $ref: '#/components/parameters/application'
        - {name: namespace, in: query, description: The one environment; required unless `allEnvironments` is true, schema: {$ref: '#/components/schemas/NamespaceName'}, example: default}
        - {name: allEnvironments, in: query, description: 'With true, every environment in which the caller sees it', schema: {type: boolean, default: false}, example: false}
      responses:
        '200':
          description: Where it is back, and what is not
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UndeletedApplication'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/retired-applications:
    get:
      operationId: listRetiredApplications
      tags: [access]
      summary: List the applications that can be brought back
      description: Role admin in a namespace; lists those of the caller's namespaces.
      parameters:
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of retired applications
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RetiredApplicationPage'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/applications/{application}/tokens:
    post:
      operationId: issueApplicationToken
      tags: [access]
      summary: Issue an application token
      description: Role admin in the namespace. The token depends on no user. Creating a renewable token requires a password or single sign-on.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/application'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ApplicationTokenRequest'}
            example: {description: orders in production, ttl: P30D, renewableFor: P730D}
      responses:
        '201':
          description: The token with its secret
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/IssuedToken'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/HolderNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster:
    get:
      operationId: getCluster
      tags: [cluster]
      summary: Get the cluster status as this member sees it
      description: Role reader.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: Members and leader
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: &cluster
                cluster: 0c8d9f61-3b3c-4f0e-9a55-6f1b2f9f3d10
                member: member-1
                leader: member-2
                term: 7
                revision: 42
                members:
                  - {id: member-1, address: '10.0.0.1:7401', voter: true, reachable: true, dataVersion: 1}
                  - {id: member-2, address: '10.0.0.2:7401', voter: true, reachable: true, dataVersion: 1}
                dataVersion: 1
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/members:
    post:
      operationId: addMember
      tags: [cluster]
      summary: Add a member as a learner
      description: >-
        It takes the state from the leader and has no vote. It may be started before or after. Role admin.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MemberRequest'}
            example: {id: member-4}
      responses:
        '201':
          description: The members now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: *cluster
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/members/{member}:
    delete:
      operationId: removeMember
      tags: [cluster]
      summary: Remove a member
      description: >-
        Rejected when the reachable members would no longer be a quorum. A leader transfers leadership first. The member finishes its
        requests before it is removed, which takes some seconds, and its process ends. Asked of the member itself, the
        response comes at the beginning. Role admin.
      parameters:
        - {name: member, in: path, required: true, schema: {type: string}, description: Name of the member}
      responses:
        '200':
          description: The members now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: *cluster
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/MemberNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/members/{member}/promote:
    post:
      operationId: promoteMember
      tags: [cluster]
      summary: Promote a learner to voter
      description: >-
        Rejected while it lacks more than 1,024 entries of the log, or does not respond. Role admin.
      parameters:
        - {name: member, in: path, required: true, schema: {type: string}, description: Name of the member}
      responses:
        '200':
          description: The members now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: *cluster
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/MemberNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/members/{member}/rebuild:
    post:
      operationId: rebuildMember
      tags: [cluster]
      summary: Rebuild a member that has diverged
      description: >-
        The member exits. At its next start it saves its data as a backup in its data directory, and resyncs. Role admin.
      parameters:
        - {name: member, in: path, required: true, schema: {type: string}, description: Name of the member}
      responses:
        '200':
          description: The members now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: *cluster
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/MemberNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/leader:
    put:
      operationId: transferLeadership
      tags: [cluster]
      summary: Transfer leadership
      description: >-
        The current leader commits everything first. Role admin.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MemberRequest'}
            example: {id: member-4}
      responses:
        '200':
          description: The members now
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: *cluster
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/MemberNotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/leases:
    get:
      operationId: getLeases
      tags: [cluster]
      summary: Get the status of leases and self-preservation
      description: >-
        Asks the leader, whichever member is called. When very many leases are overdue at once self-preservation suspends expiry: a network
        partition is more likely than the failure of all holders. Role reader.
      responses:
        '200':
          description: Numbers, and whether self-preservation is active
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseStatus'}
              example: {leases: 1200, overdue: 700, heldBack: true, heldFor: PT42S}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/leases/release:
    post:
      operationId: releaseLeases
      tags: [cluster]
      summary: Expire the leases kept by self-preservation
      description: >-
        They end within a second, and with them the instances that live by them. Self-preservation does not start again until the expiry
        rate has returned to normal. Does nothing if it is not active. Role admin.
      responses:
        '200':
          description: The current lease status
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LeaseStatus'}
              example: {leases: 1200, overdue: 700, heldBack: false, heldFor: PT0S}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/finalize:
    post:
      operationId: finalizeUpgrade
      tags: [cluster]
      summary: Finalize an upgrade
      description: >-
        Saves a backup in this member's data directory, and raises the data version to the newest one. Earlier releases can then neither
        join the cluster nor open its data. The leader does this by itself once all members are healthy on the new release. Does nothing if the
        upgrade is finalized already. Role admin.
      parameters:
        - {name: backup, in: query, description: Whether to save the backup first, schema: {type: boolean, default: true}}
        - {name: skipUnhealthy, in: query, description: Whether to go on without members that are unreachable or stalled, schema: {type: boolean, default: false}}
      responses:
        '200':
          description: The cluster afterwards
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: {member: a, leader: a, term: 3, revision: 4711, members: [{id: a, voter: true, reachable: true}], dataVersion: 8, finalized: true}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/finalize/postpone:
    post:
      operationId: postponeFinalizing
      tags: [cluster]
      summary: Postpone finalizing an upgrade
      description: >-
        Keeps this member from finalizing the upgrade by itself, until the time has passed or it restarts. The time replaces any that was
        given before. Call every member, since any of them can become the leader. Role admin.
      parameters:
        - {name: seconds, in: query, description: 'For how long; 0 ends the postponement', schema: {type: integer, minimum: 0, maximum: 86400, default: 600}}
      responses:
        '200':
          description: The cluster afterwards
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterStatus'}
              example: {member: a, leader: a, term: 3, revision: 4711, members: [{id: a, voter: true, reachable: true}], dataVersion: 7, finalized: false}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/notifications:
    get:
      operationId: getNotifications
      tags: [cluster]
      summary: Get the status of notification receivers
      description: >-
        Asks the leader, which sends. If it cannot be asked, the member that is called returns its own state. Addresses and
        secrets of receivers are never shown. Role admin.
      responses:
        '200':
          description: The receivers, none if none is set up
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NotificationStatus'}
              example: {member: roster-0, receivers: [{name: chat, waiting: 0, sent: 12, dropped: 0, lastSentAt: '2026-03-02T09:30:00Z'}]}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/notifications/test:
    post:
      operationId: testNotifications
      tags: [cluster]
      summary: Send a test message to receivers
      description: >-
        The member that is called sends it, bypassing the queue, and waits for the responses. The message is not repeated. Role admin.
      parameters:
        - {name: receiver, in: query, description: Name of one receiver; by default all get it, schema: {type: string}}
      responses:
        '200':
          description: The result for each receiver
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NotificationTest'}
              example: {member: roster-0, results: [{receiver: chat, taken: false, failure: it answered 404}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/backup:
    get:
      operationId: backUp
      tags: [cluster]
      summary: Download a backup
      description: >-
        At one revision, which shows everything acknowledged before, while the cluster goes on. The file has checksums and
        a seal at its end: without that it is not whole. It holds passwords in hashed form, and configuration as it is: keep
        it as you keep secrets. Role admin.
      responses:
        '200':
          description: The file
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/backups:
    get:
      operationId: getBackups
      tags: [cluster]
      summary: Get the status of scheduled backups
      description: >-
        What the leader says, on whichever member is asked; without a leader, what this member remembers. The leader lists the
        storage after each backup and once a minute. Role admin.
      responses:
        '200':
          description: Schedule, last attempt and backups; without `to` if the cluster keeps none
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
              example:
                to: s3://backups/roster
                schedule: 0 2 * * *
                keep: 7
                running: false
                lastVerified: '2026-12-26T02:00:00.413Z'
                nextRun: '2026-12-27T02:00:00Z'
                overdue: PT0S
                lastRun: {member: member-1, began: '2026-12-26T02:00:00.410Z', ended: '2026-12-26T02:00:03.100Z', backup: roster-20261226T020000.413Z-5f0c2a9e41b7-r184207.backup, failures: 0}
                listedBy: member-1
                total: 1
                backups:
                  - {name: roster-20261226T020000.413Z-5f0c2a9e41b7-r184207.backup, time: '2026-12-26T02:00:00.413Z', revision: 184207, bytes: 9437184, state: verified, checked: '2026-12-26T02:00:03Z'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: requestBackup
      tags: [cluster]
      summary: Run the scheduled backup now
      description: >-
        Answers before it is taken: `running` says when it is over, and `lastRun` has the result. Requests that come before it
        begins are answered by the same backup. Rejected as a conflict unless `roster.backup.to` is set. Role admin.
      responses:
        '202':
          description: The leader will take it
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupStatus'}
              example: {to: /backups, keep: 7, running: true, overdue: PT0S, listedBy: member-1, total: 0, backups: []}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/space:
    get:
      operationId: getClusterSpace
      tags: [cluster]
      summary: Get what takes the space of the store
      description: Reads all data of the member that responds. Role reader.
      responses:
        '200':
          description: The largest users
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterSpace'}
              example:
                bytes: 172464535
                maxBytes: 178257920
                full: true
                diskFull: false
                applications: []
                namespaces: [{kind: namespace, namespace: staging, bytes: 171900000, historyBytes: 171400000}]
                users: [{kind: item, namespace: staging, name: rules, bytes: 171900000, historyBytes: 171400000}]
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/usage:
    get:
      operationId: getClusterUsage
      tags: [cluster]
      summary: Get the resource usage of the members
      description: >-
        Asks all members, for two seconds at most, and needs no leader. Members that are unreachable are left out. Role reader.
      responses:
        '200':
          description: What each member uses
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClusterUsage'}
              example:
                members:
                  - {member: member-1, behind: 0, heapBytes: 314572800, maxHeapBytes: 1073741824, diskFreeBytes: 85899345920, diskFull: false, stateBytes: 20971520, maxStateBytes: 402653184, streams: 468, maxStreams: 10000}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/protocols:
    get:
      operationId: listProtocols
      tags: [cluster]
      summary: List the enabled protocols and their clients
      description: |
        Asks all members, for two seconds at most, and needs no leader. A client is a user at an address that has called in the last
        15 minutes or has an open stream. Role reader.
      parameters:
        - {name: protocol, in: query, description: 'Only the clients of this protocol', schema: {type: string}}
        - {name: contains, in: query, description: 'Only clients whose address or user contains this', schema: {type: string, maxLength: 200}}
        - {name: offset, in: query, description: 'Entries to skip', schema: {type: integer, format: int32, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'Maximum entries to list', schema: {type: integer, format: int32, minimum: 0, maximum: 1000, default: 100}}
      responses:
        '200':
          description: The protocols, and a page of clients
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProtocolListing'}
              example:
                members: [{member: member-1, status: responded}, {member: member-2, status: no_response}]
                protocols:
                  - {name: eureka, clients: 1, incomplete: false, listeners: [{member: member-1, ports: [8761], url: 'https://roster-1:8761', tls: true, namespace: default}]}
                total: 1
                clients:
                  - {protocol: eureka, address: 10.20.4.17, user: 'default:orders', members: [member-1], since: '2026-01-31T09:00:00Z',
                     lastSeen: '2026-01-31T12:00:00Z', calls: 721, denied: 0, streams: 0}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/agents:
    get:
      operationId: listAgents
      tags: [cluster]
      summary: List the agents that reported within a day
      description: Asks all members, for two seconds at most, and needs no leader. Role reader.
      parameters:
        - {name: contains, in: query, description: 'Only agents whose host, address, user or version contains this', schema: {type: string, maxLength: 200}}
        - {name: offset, in: query, description: 'Entries to skip', schema: {type: integer, format: int32, minimum: 0, default: 0}}
        - {name: limit, in: query, description: 'Maximum entries to list', schema: {type: integer, format: int32, minimum: 0, maximum: 1000, default: 100}}
      responses:
        '200':
          description: A page of agents
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AgentListing'}
              example:
                members: [{member: member-1, status: responded}]
                total: 1
                inNeed: 0
                incomplete: false
                agents:
                  - state: running
                    report: {host: web-7, port: 7400, version: 0.2.0, cachedResponses: 12, dnsServices: 40, instances: 2, files: 1, troubles: 0, stopped: false}
                    lastSeen: '2026-01-31T12:00:00Z'
                    user: agents
                    address: 10.20.4.17
                    member: member-1
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/agents/report:
    post:
      operationId: reportAgent
      tags: [cluster]
      summary: Report an agent
      description: |
        Replaces the caller's last report with the same host and port. The member keeps it in memory for a day. Any role in any
        namespace.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AgentReport'}
            example: {host: web-7, port: 7400, version: 0.2.0, cachedResponses: 12, dnsServices: 40, instances: 2, files: 1, troubles: 0, stopped: false}
      responses:
        '204':
          description: The report is kept
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/controllers:
    get:
      operationId: listControllers
      tags: [cluster]
      summary: List Kubernetes controllers and their rollouts
      description: Has the rollouts of items that the caller may read. Problems need access to the whole namespace. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The controllers
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ControllerListing'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/controllers/{cluster}:
    put:
      operationId: reportController
      tags: [cluster]
      summary: Report the state of a Kubernetes controller
      description: Replaces its last report. An equal report causes no write. Needs access to all services. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: cluster, in: path, required: true, description: 'The name of the Kubernetes cluster, a DNS label', schema: {type: string}, example: east}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ControllerReport'}
            example: {replica: roster-controller-0, version: 0.2.0, problems: [], rollouts: []}
      responses:
        '204':
          description: The report is stored
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeController
      tags: [cluster]
      summary: Remove the report of a retired Kubernetes controller
      description: Its instances stay registered. A running controller reappears with its next report. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: cluster, in: path, required: true, description: 'The name of the Kubernetes cluster, a DNS label', schema: {type: string}, example: east}
      responses:
        '204':
          description: There is no report any more
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/datacenters:
    get:
      operationId: listDataCenters
      tags: [cluster]
      summary: List links to other data centers
      description: Whom this cluster follows, who follows it, and how the links are. Needs no leader. Role reader.
      responses:
        '200':
          description: All links
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DataCenters'}
              example:
                name: west
                follows: []
                followers:
                  - {name: east, state: broken, since: '2026-01-31T12:00:00Z', silent: PT42S, lag: PT42.018S}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/datacenters/changes:
    post:
      operationId: followDataCenter
      tags: [cluster]
      summary: Fetch changes for another data center
      description: >-
        Clusters ask this of one another. It waits for up to a second if nothing has changed. Where the changes since the position are
        unavailable, a snapshot begins. The caller must be the one that `roster.federation.followers` names for the follower. Any role;
        namespaces that it may not read are left out, and named in `refused`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FollowRequest'}
            example: {follower: east, services: [default]}
      responses:
        '200':
          description: Changes, a part of a snapshot, or nothing new
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FollowedChanges'}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/backup/inspection:
    post:
      operationId: inspectBackup
      tags: [cluster]
      summary: Inspect a backup
      description: >-
        The file, of 1 GiB at most, is checked from end to end. Nothing is changed, and the file is not kept. Role admin.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: It is whole
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BackupContents'}
              example:
                origin: member-1, member-2
                backupRevision: 42
                backupTime: '2026-11-20T10:00:00Z'
                inBackup: {services: 3, instances: 9, items: 5, users: 2, keys: 263}
                inCluster: {services: 4, instances: 11, items: 5, users: 2, keys: 270}
                hasCaller: true
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/cluster/restore:
    post:
      operationId: restore
      tags: [cluster]
      summary: Restore a backup
      description: >-
        The file is checked from end to end first; then it replaces the state of all members at one moment, or not at all.
        Streams end and clients read again; leases get a full period. With the cluster's own backup, access, stops, change sets and the
        audit log stay; another cluster's replaces them. The member first saves the present state.
        Instances with a TTL stay registered, except those of Consul and ZooKeeper clients. Role admin.
      parameters:
        - name: confirm
          in: query
          description: Must be `replace-everything`
          schema: {type: string}
          example: replace-everything
        - name: access
          in: query
          description: '`backup` replaces users, tokens, grants, review rules and secret stores also from an own backup, as after a break-in'
          schema: {type: string, enum: [present, backup], default: present}
        - name: withoutMasterKey
          in: query
          description: Accepts a backup whose secrets need a master key that the member lacks
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: It is done
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestoreResult'}
              example: {origin: 'member-1, member-2', backupRevision: 42, backupTime: '2026-11-20T10:00:00Z', revision: 117}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/openapi:
    get:
      operationId: getOpenApi
      tags: [cluster]
      summary: Get the OpenAPI document
      description: Needs no credentials.
      security: []
      responses:
        '200':
          description: The document
          content:
            application/yaml:
              schema: {type: string}
        '500': {$ref: '#/components/responses/InternalError'}

  /api/v1/namespaces/{namespace}/signs-of-life:
    get:
      operationId: listSignsOfLife
      tags: [coordination]
      summary: List the last keep-alives of sessions
      description: |
        Asks the leader. Sessions that have ended are left out; so are those of others, unless the caller may read all keys of the
        namespace. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: session, in: query, description: 'Id of a session; may be repeated', schema: {type: array, maxItems: 100, items: {type: string}}}
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: When sessions were last kept alive
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignOfLifePage'}
              example:
                revision: 42
                items: [{session: 5f0c2a9be1d34c77, ttl: PT15S, silentFor: PT3S}]
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/sessions:
    get:
      operationId: listSessions
      tags: [coordination]
      summary: List sessions
      description: |
        Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of sessions
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CoordinationSessionPage'}
              example: {revision: 42, items: [{namespace: default, id: 5f1d0c7b9a3e2d44, ttl: PT15S, name: 'orders-0:8080', owner: orders, openedAt: '2026-01-31T12:00:00Z', revision: 41}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    post:
      operationId: openSession
      tags: [coordination]
      summary: Open a session
      description: |
        What is claimed is held by a session, and ends with it. A session ends when it is not kept alive for its time to live, or
        by request; then everything that it holds is released at one revision. A namespace has 10,000 at most. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SessionRequest'}
            example: {ttl: PT15S, name: 'orders-0:8080'}
      responses:
        '201':
          description: It is open
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CoordinationSession'}
              example: {namespace: default, id: 5f1d0c7b9a3e2d44, ttl: PT15S, name: 'orders-0:8080', owner: orders, openedAt: '2026-01-31T12:00:00Z', revision: 41}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/ClaimConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/sessions/{session}:
    delete:
      operationId: endSession
      tags: [coordination]
      summary: End a session
      description: |
        Everything that it holds is released at once. Role application for sessions of the same user, editor for those of others,
        which goes to the audit log.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/session'
        - $ref: '#/components/parameters/coordinationReason'
      responses:
        '204':
          description: It has ended
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/sessions/{session}/keep-alive:
    put:
      operationId: keepSessionAlive
      tags: [coordination]
      summary: Keep a session alive
      description: |
        Gives it its full time to live again, counted from when the request was sent at the earliest. Send it three times as often
        as needed. A session is kept alive by the user who opened it alone. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/session'
      responses:
        '204':
          description: It lives on
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/locks:
    get:
      operationId: listLocks
      tags: [coordination]
      summary: List locks
      description: |
        Those that are claimed. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of locks
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClaimSummaryPage'}
              example: {revision: 43, items: [{namespace: default, name: nightly, limit: 1, held: 1, waiting: 0}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/locks/{name}:
    get:
      operationId: getLock
      tags: [coordination]
      summary: Get the holder and waiters of a lock
      description: |
        The list of claims may be empty. With `If-None-Match` and `wait` the response comes when that has changed, or is 304 when the wait
        times out. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/coordinationWait'
        - $ref: '#/components/parameters/ifNoneMatch'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The claims in their order
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {description: The entity tag of the claims, required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClaimQueue'}
              example: {namespace: default, name: nightly, revision: 43, limit: 1, available: 0, claims: [{claim: job-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, held: true, position: 0, fencingToken: 42, permits: 1, value: '', since: '2026-01-31T12:00:00Z', revision: 42}, {claim: job-2, session: 0123456789abcdef, sessionName: '', owner: orders, held: false, position: 1, permits: 1, value: '', since: '2026-01-31T12:00:01Z', revision: 43}]}
        '304':
          description: The claims have not changed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/locks/{name}/claims/{claim}:
    put:
      operationId: claimLock
      tags: [coordination]
      summary: Acquire a lock
      description: |
        A lock is held by one session at a time. Each claim gets a place in the queue, by the order in which claims were stored, and holds when
        it is at the head. With `wait` the response comes when it holds, or when the wait times out; the claim keeps its place, and
        repeating the request continues the wait. With `queue: false` a claim that cannot be granted at once is rejected with
        `already-held`.
        
        The fencing token is greater than those of all earlier holders. Sent again, the request is the same claim. A name has 1,000
        claims at most; 4,000 requests may wait at a member. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claim'
        - $ref: '#/components/parameters/claimWait'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClaimRequest'}
            example: {session: 5f1d0c7b9a3e2d44}
      responses:
        '200':
          description: It is held
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Claim'}
              example: {claim: job-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, held: true, position: 0, fencingToken: 42, permits: 1, value: '', since: '2026-01-31T12:00:00Z', revision: 42}
        '202':
          description: It waits in the queue
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Claim'}
              example: {claim: job-2, session: 0123456789abcdef, sessionName: '', owner: orders, held: false, position: 1, permits: 1, value: '', since: '2026-01-31T12:00:01Z', revision: 43}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '409': {$ref: '#/components/responses/ClaimConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: releaseLock
      tags: [coordination]
      summary: Release a lock, or leave the queue
      description: |
        The next in the queue holds it at once. Role application for claims of the same user; editor to break one of another, which
        goes to the audit log.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claim'
        - $ref: '#/components/parameters/coordinationReason'
      responses:
        '204':
          description: It has ended
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/elections:
    get:
      operationId: listElections
      tags: [coordination]
      summary: List elections
      description: |
        Those that are claimed. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of elections
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClaimSummaryPage'}
              example: {revision: 43, items: [{namespace: default, name: nightly, limit: 1, held: 1, waiting: 0}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/elections/{name}:
    get:
      operationId: getElection
      tags: [coordination]
      summary: Get the leader and candidates of an election
      description: |
        The list of claims may be empty. With `If-None-Match` and `wait` the response comes when that has changed, or is 304 when the wait
        times out. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/coordinationWait'
        - $ref: '#/components/parameters/ifNoneMatch'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The claims in their order
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {description: The entity tag of the claims, required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClaimQueue'}
              example: {namespace: default, name: nightly, revision: 43, limit: 1, available: 0, claims: [{claim: job-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, held: true, position: 0, fencingToken: 42, permits: 1, value: '10.0.0.7:8080', since: '2026-01-31T12:00:00Z', revision: 42}, {claim: job-2, session: 0123456789abcdef, sessionName: '', owner: orders, held: false, position: 1, permits: 1, value: '', since: '2026-01-31T12:00:01Z', revision: 43}]}
        '304':
          description: The claims have not changed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/elections/{name}/claims/{claim}:
    put:
      operationId: standForElection
      tags: [coordination]
      summary: Stand for election
      description: |
        An election has one leader at a time. Each claim gets a place in the queue, by the order in which claims were stored, and holds when
        it is at the head. With `wait` the response comes when it holds, or when the wait times out; the claim keeps its place, and
        repeating the request continues the wait. With `queue: false` a claim that cannot be granted at once is rejected with
        `already-held`.
        
        The fencing token is greater than those of all earlier holders. Sent again, the request is the same claim. A name has 1,000
        claims at most; 4,000 requests may wait at a member. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claim'
        - $ref: '#/components/parameters/claimWait'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ClaimRequest'}
            example: {session: 5f1d0c7b9a3e2d44, value: '10.0.0.7:8080'}
      responses:
        '200':
          description: It is held
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Claim'}
              example: {claim: job-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, held: true, position: 0, fencingToken: 42, permits: 1, value: '10.0.0.7:8080', since: '2026-01-31T12:00:00Z', revision: 42}
        '202':
          description: It waits in the queue
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Claim'}
              example: {claim: job-2, session: 0123456789abcdef, sessionName: '', owner: orders, held: false, position: 1, permits: 1, value: '', since: '2026-01-31T12:00:01Z', revision: 43}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '409': {$ref: '#/components/responses/ClaimConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: resign
      tags: [coordination]
      summary: Resign, or withdraw
      description: |
        The next in the queue holds it at once. Role application for claims of the same user; editor to break one of another, which
        goes to the audit log.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claim'
        - $ref: '#/components/parameters/coordinationReason'
      responses:
        '204':
          description: It has ended
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/elections/{name}/claims/{claim}/value:
    put:
      operationId: proclaim
      tags: [coordination]
      summary: Update the value of the leader
      description: |
        Role application; editor for claims of other users.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claim'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ValueRequest'}
            example: {value: '10.0.0.7:8081'}
      responses:
        '200':
          description: Others are shown it
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Claim'}
              example: {claim: job-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, held: true, position: 0, fencingToken: 42, permits: 1, value: '10.0.0.7:8081', since: '2026-01-31T12:00:00Z', revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '409': {$ref: '#/components/responses/ClaimConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/semaphores:
    get:
      operationId: listSemaphores
      tags: [coordination]
      summary: List semaphores
      description: |
        Those that are claimed, and semaphores that are there. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of semaphores
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClaimSummaryPage'}
              example: {revision: 43, items: [{namespace: default, name: nightly, limit: 3, held: 1, waiting: 0}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/semaphores/{name}:
    get:
      operationId: getSemaphore
      tags: [coordination]
      summary: Get the holders and waiters of a semaphore
      description: |
        The list of claims may be empty. With `If-None-Match` and `wait` the response comes when that has changed, or is 304 when the wait
        times out. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/coordinationWait'
        - $ref: '#/components/parameters/ifNoneMatch'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The claims in their order
          headers:
            Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
            ETag: {description: The entity tag of the claims, required: true, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClaimQueue'}
              example: {namespace: default, name: nightly, revision: 43, limit: 3, available: 2, claims: [{claim: job-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, held: true, position: 0, fencingToken: 42, permits: 1, value: '', since: '2026-01-31T12:00:00Z', revision: 42}]}
        '304':
          description: The claims have not changed
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: defineSemaphore
      tags: [coordination]
      summary: Set the number of permits
      description: |
        Creates it if it does not exist. Rejected when more are held, or a claim waits for more. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LimitRequest'}
            example: {limit: 3}
      responses:
        '200':
          description: The number of permits
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClaimQueue'}
              example: {namespace: default, name: nightly, revision: 43, limit: 3, available: 3, claims: []}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/ClaimConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeSemaphore
      tags: [coordination]
      summary: Remove a semaphore
      description: |
        Rejected while it is claimed. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
      responses:
        '204':
          description: It is gone
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SemaphoreNotFound'}
        '409': {$ref: '#/components/responses/ClaimConflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/semaphores/{name}/claims/{claim}:
    put:
      operationId: claimPermits
      tags: [coordination]
      summary: Acquire permits of a semaphore
      description: |
        The held permits never exceed the limit. Each claim gets a place in the queue, by the order in which claims were stored, and holds when
        it is at the head. With `wait` the response comes when it holds, or when the wait times out; the claim keeps its place, and
        repeating the request continues the wait. With `queue: false` a claim that cannot be granted at once is rejected with
        `already-held`.
        
        The fencing token is greater than those of all earlier holders. Sent again, the request is the same claim. A name has 1,000
        claims at most; 4,000 requests may wait at a member. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claim'
        - $ref: '#/components/parameters/claimWait'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PermitRequest'}
            example: {session: 5f1d0c7b9a3e2d44, permits: 1, limit: 3}
      responses:
        '200':
          description: It is held
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Claim'}
              example: {claim: job-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, held: true, position: 0, fencingToken: 42, permits: 1, value: '', since: '2026-01-31T12:00:00Z', revision: 42}
        '202':
          description: It waits in the queue
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Claim'}
              example: {claim: job-2, session: 0123456789abcdef, sessionName: '', owner: orders, held: false, position: 1, permits: 1, value: '', since: '2026-01-31T12:00:01Z', revision: 43}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SemaphoreNotFound'}
        '409': {$ref: '#/components/responses/ClaimConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: releasePermits
      tags: [coordination]
      summary: Release permits, or leave the queue
      description: |
        The next in the queue holds it at once. Role application for claims of the same user; editor to break one of another, which
        goes to the audit log.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claim'
        - $ref: '#/components/parameters/coordinationReason'
      responses:
        '204':
          description: It has ended
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/counters:
    get:
      operationId: listCounters
      tags: [coordination]
      summary: List counters
      description: |
        By name, those that the caller may read. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: prefix, in: query, description: 'What names begin with', schema: {type: string, maxLength: 128}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The counters of a namespace
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CounterPage'}
              example:
                revision: 42
                items: [{namespace: default, name: invoice-number, value: 4882107, revision: 41}]
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/counters/{name}:
    get:
      operationId: getCounter
      tags: [coordination]
      summary: Get a counter
      description: |
        0 if it was never changed. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The counter
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Counter'}
              example: {namespace: default, name: orders, value: 7, revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    put:
      operationId: setCounter
      tags: [coordination]
      summary: Set a counter
      description: |
        With `expected` only if it has that value, otherwise `counter-mismatch`. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/coordinationReason'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CounterRequest'}
            example: {value: 7, expected: 6}
      responses:
        '200':
          description: It says so
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Counter'}
              example: {namespace: default, name: orders, value: 7, revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/CounterConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeCounter
      tags: [coordination]
      summary: Remove a counter
      description: |
        It is 0 again. Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
      responses:
        '204':
          description: It is gone
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/counters/{name}/add:
    post:
      operationId: addToCounter
      tags: [coordination]
      summary: Add to a counter
      description: |
        A sum that does not fit into 64 bits is rejected. A request whose outcome is unknown may have been executed: read before
        repeating it. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CounterAddRequest'}
            example: {delta: 1}
      responses:
        '200':
          description: The sum
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Counter'}
              example: {namespace: default, name: orders, value: 7, revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/CounterConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/queues:
    get:
      operationId: listQueues
      tags: [coordination]
      summary: List queues
      description: |
        By name, those that the caller may read. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - {name: prefix, in: query, description: 'What names begin with', schema: {type: string, maxLength: 128}}
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The queues of a namespace
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueueStatePage'}
              example:
                revision: 42
                items: [{namespace: default, name: mail-out, size: 912, taken: 0, capacity: 1000, revision: 42, oldestOfferedAt: '2026-01-31T12:00:00Z'}]
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/queues/{name}:
    get:
      operationId: getQueue
      tags: [coordination]
      summary: Get the size of a queue
      description: |
        A queue that does not exist is empty, and has capacity 0. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The queue
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueueState'}
              example: {namespace: default, name: mails, size: 3, taken: 1, capacity: 1000, revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeQueue
      tags: [coordination]
      summary: Remove a queue with all its items
      description: |
        Role editor.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
      responses:
        '204':
          description: It is gone
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/queues/{name}/items:
    post:
      operationId: offerItem
      tags: [coordination]
      summary: Put an item at the end of a queue
      description: |
        An item has 65,536 characters at most. A request whose outcome is unknown may have been executed; sent again it makes a
        second item. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueOfferRequest'}
            example: {value: 'to: ann', capacity: 1000}
      responses:
        '201':
          description: It is in the queue
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueueItem'}
              example: {namespace: default, queue: mails, id: 1, value: 'to: ann', offeredBy: orders, offeredAt: '2026-01-31T12:00:00Z', revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/QueueConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/queues/{name}/take:
    post:
      operationId: takeItem
      tags: [coordination]
      summary: Take the next item of a queue
      description: |
        By a session, until it is acknowledged: when the session ends before, the item is at its place again, so it is delivered at
        least once. Without a session it leaves the queue at once, so it is delivered at most once. With `wait` the response comes when
        there is one, or without one when the wait times out. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/claimWait'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QueueTakeRequest'}
            example: {session: 5f1d0c7b9a3e2d44}
      responses:
        '200':
          description: The item, if there was one
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueueTaken'}
              example: {item: {namespace: default, queue: mails, id: 1, value: 'to: ann', offeredBy: orders, offeredAt: '2026-01-31T12:00:00Z', session: 5f1d0c7b9a3e2d44, revision: 42}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '409': {$ref: '#/components/responses/QueueConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/queues/{name}/items/{id}:
    delete:
      operationId: acknowledgeItem
      tags: [coordination]
      summary: Acknowledge an item
      description: |
        Removes it from the queue. Rejected with `claim-not-found` when the session does not have it any more: it may be delivered
        to another one. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - {name: id, in: path, required: true, description: Number of the item, schema: {type: integer, format: int64}, example: 1}
        - {name: session, in: query, required: true, description: The session that has taken it, schema: {$ref: '#/components/schemas/SessionId'}, example: 5f1d0c7b9a3e2d44}
      responses:
        '204':
          description: It is gone
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/queues/{name}/items/{id}/taking:
    delete:
      operationId: giveItemBack
      tags: [coordination]
      summary: Return an item to its queue
      description: |
        It is at its place again, for others to take. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - {name: id, in: path, required: true, description: Number of the item, schema: {type: integer, format: int64}, example: 1}
        - {name: session, in: query, required: true, description: The session that has taken it, schema: {$ref: '#/components/schemas/SessionId'}, example: 5f1d0c7b9a3e2d44}
      responses:
        '204':
          description: Others may take it
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/barriers:
    get:
      operationId: listBarriers
      tags: [coordination]
      summary: List barriers
      description: |
        Those that are there, open and broken ones too. Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/cursor'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: A page of barriers
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BarrierStatePage'}
              example: {revision: 43, items: [{namespace: default, name: load-7, phase: waiting, parties: 3, standing: 1, revision: 43}]}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/RevisionCompacted'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/barriers/{name}:
    get:
      operationId: getBarrier
      tags: [coordination]
      summary: Get a barrier and its parties
      description: |
        Role reader.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/minRevision'
      responses:
        '200':
          description: The barrier
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Barrier'}
              example: {namespace: default, name: load-7, phase: waiting, parties: 3, arrivals: [{arrival: loader-1, session: 5f1d0c7b9a3e2d44, sessionName: 'orders-0:8080', owner: orders, since: '2026-01-31T12:00:00Z', revision: 42}], revision: 43}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/BarrierNotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: removeBarrier
      tags: [coordination]
      summary: Remove a barrier
      description: |
        Rejected with `conflict` while a party is at it. A later arrival creates a new one. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
      responses:
        '204':
          description: It is gone
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/BarrierNotFound'}
        '409': {$ref: '#/components/responses/BarrierConflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

  /api/v1/namespaces/{namespace}/barriers/{name}/arrivals/{arrival}:
    put:
      operationId: arriveAtBarrier
      tags: [coordination]
      summary: Arrive at a barrier
      description: |
        Creates the barrier if it does not exist. It opens when all parties have arrived, and stays open for later arrivals. It is
        permanently broken when a party is lost before that, because its session ends or it leaves. With `wait` the response comes when
        it opens or is broken, or with 202 when the wait times out; the arrival remains, and repeating the request continues the wait. Role application.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/arrival'
        - $ref: '#/components/parameters/claimWait'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ArrivalRequest'}
            example: {session: 5f1d0c7b9a3e2d44, parties: 3}
      responses:
        '200':
          description: It is open
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BarrierState'}
              example: {namespace: default, name: load-7, phase: open, parties: 3, standing: 3, revision: 44}
        '202':
          description: Not all have arrived yet
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BarrierState'}
              example: {namespace: default, name: load-7, phase: waiting, parties: 3, standing: 1, revision: 42}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/SessionNotFound'}
        '409': {$ref: '#/components/responses/BarrierConflict'}
        '413': {$ref: '#/components/responses/BodyTooLarge'}
        '415': {$ref: '#/components/responses/UnsupportedMediaType'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}
    delete:
      operationId: leaveBarrier
      tags: [coordination]
      summary: Leave a barrier
      description: |
        One that is open stays open. One that is not is broken by this; the response says which. Role application; an editor may remove the
        arrivals of other users, which goes to the audit log.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/coordinationName'
        - $ref: '#/components/parameters/arrival'
        - $ref: '#/components/parameters/coordinationReason'
      responses:
        '200':
          description: The barrier as it was left
          headers: {Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BarrierState'}
              example: {namespace: default, name: load-7, phase: open, parties: 3, standing: 2, revision: 45}
        '400': {$ref: '#/components/responses/InvalidRequest'}
        '401': {$ref: '#/components/responses/Unauthenticated'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/ClaimNotFound'}
        '409': {$ref: '#/components/responses/BarrierConflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '500': {$ref: '#/components/responses/InternalError'}
        '503': {$ref: '#/components/responses/Unavailable'}

components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: 'A token made by POST /api/v1/tokens, or of a provider that the server is configured to trust'}
    password: {type: http, scheme: basic, description: 'Name and password of a user, in UTF-8'}

  parameters:
    confirm:
      name: confirm
      in: query
      description: A name from a `confirmation-required` response, such as that of something in use that may be deleted; can be repeated
      schema: {type: array, items: {type: string}}
      example: [orders]
    namespaceOrPattern:
      name: namespace
      in: path
      required: true
      description: A namespace or, for global admins, a pattern such as `pr-*`, which matches no production environment
      schema: {type: string, pattern: '^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9*])?$'}
      example: default
    environment:
      name: environment
      in: path
      required: true
      description: The name of its namespace
      schema: {type: string, maxLength: 63}
      example: pr-12
    previewDeletion:
      name: preview
      in: query
      description: With true, nothing is changed, and the response lists what would go and what depends on it
      schema: {type: boolean, default: false}
      example: true
    compareSecrets:
      name: compareSecrets
      in: query
      description: With false, the caller is treated as one who may not read secrets, so the result cannot confirm a guessed value
      schema: {type: boolean, default: true}
      example: false
    consoleSession:
      name: Roster-Session
      in: header
      description: The handle of the session, 256 random bits in base64url; required
      schema: {type: string}
      example: q3Jx0m9VtYb7cLw2Hn5sKd8fRz1uEa6gPo4iTj_BvXM
    instance:
      name: instance
      in: query
      description: Id of the instance that asks, or is asked for, by which gray releases choose
      schema: {type: string, minLength: 1, maxLength: 128}
      example: orders-1:8080
    clientAddress:
      name: address
      in: query
      description: Its IP address; not known unless given
      schema: {type: string}
      example: 10.0.0.7
    label:
      name: label
      in: query
      description: 'A label that it has, name=value; repeatable, 20 at most'
      schema: {type: array, maxItems: 20, items: {type: string}}
      example: [zone=eu-1a]
    keyPath:
      name: path
      in: path
      required: true
      description: 'The key, with its slashes not encoded; or `-`, and the key in the parameter `key`, which carries any'
      schema: {type: string}
      example: '-'
    key:
      name: key
      in: query
      description: 'The key, if the path is `-`. Here and in JSON `\xNN` stands for a byte'
      schema: {type: string}
      example: '/features/search'
    keyPrefix:
      name: prefix
      in: query
      description: 'What the keys begin with, spelled as a key is'
      schema: {type: string}
      example: '/features/'
    tree:
      name: tree
      in: query
      description: 'Whose keys; `keys` are those of this API and of etcd v3. The list of trees says which can be written'
      schema: {type: string, enum: [keys, etcd-v2, consul, zookeeper], default: keys}
    keyRevision:
      name: revision
      in: query
      description: 'Shows what was there at this revision'
      schema: {type: integer, format: int64, minimum: 0}
    valueBytes:
      name: valueBytes
      in: query
      description: 'Maximum bytes of each value that are sent'
      schema: {type: integer, minimum: 0}
    keyTtl:
      name: ttl
      in: query
      description: 'Gives the key a lease of its own, of whole seconds, as a number or in ISO 8601'
      schema: {type: string}
      example: 'PT30S'
    ifValue:
      name: ifValue
      in: query
      description: 'Only if the key has this text'
      schema: {type: string}
    keyIfMatch:
      name: If-Match
      in: header
      description: 'Only if the key has one of these entity tags; `*` if it exists'
      schema: {type: string}
      example: '"42"'
    keyIfNoneMatch:
      name: If-None-Match
      in: header
      description: 'Only if the key has none of these entity tags; `*` if it does not exist'
      schema: {type: string}
      example: '*'
    lease:
      name: lease
      in: path
      required: true
      description: 'The id of a lease'
      schema: {type: string, pattern: '^[0-9a-fA-F]{1,16}$'}
      example: '694d7a1c0b3e5f21'
    coordinationReason:
      name: reason
      in: query
      description: Why it is done by hand; with a reason it always goes to the audit log
      schema: {type: string, maxLength: 200}
    coordinationName:
      name: name
      in: path
      required: true
      schema: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$'}
      example: nightly
    claim:
      name: claim
      in: path
      required: true
      description: Identifies the claim. Chosen by the client, best at random
      schema: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$'}
      example: job-1
    session:
      name: session
      in: path
      required: true
      schema: {$ref: '#/components/schemas/SessionId'}
      example: 5f1d0c7b9a3e2d44
    arrival:
      name: arrival
      in: path
      required: true
      description: Identifies the arrival. Chosen by the client, best at random
      schema: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$'}
      example: loader-1
    claimWait:
      name: wait
      in: query
      description: How long to wait until it is held, open or there, PT0S to PT25S
      schema: {type: string, format: duration, default: PT0S}
      example: PT20S
    coordinationWait:
      name: wait
      in: query
      description: How long to wait for a change, PT0S to PT25S; without `If-None-Match` the response comes at once
      schema: {type: string, format: duration, default: PT0S}
      example: PT20S
    secrets:
      name: secrets
      in: query
      description: |
        How secrets are shown: `masked`, each as the same mask; `cipher`, encrypted, which may be given back in place of the
        secret; `plain`, for callers who may read secrets. Without: plain for those, masked for all others.
      schema: {type: string, enum: [masked, cipher, plain]}
    namespace:
      name: namespace
      in: path
      required: true
      description: Namespaces are there when something is in them
      schema: {$ref: '#/components/schemas/NamespaceName'}
      example: default
    service:
      name: service
      in: path
      required: true
      schema: {$ref: '#/components/schemas/Name'}
      example: inventory
    instanceLease:
      name: lease
      in: path
      required: true
      description: The name that the caller has chosen for the lease
      schema: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$'}
      example: host-7-5f1d0c7b
    id:
      name: id
      in: path
      required: true
      description: Unique within the service
      schema: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$'}
      example: 'inventory-0:8081'
    host:
      name: host
      in: path
      required: true
      description: IP address or DNS name, as the instances on the host give it
      schema: {type: string, minLength: 1, maxLength: 253}
      example: 10.0.0.7
    check:
      name: check
      in: path
      required: true
      description: Unique within the instance
      schema: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$'}
      example: alive
    item:
      name: item
      in: path
      required: true
      schema: {$ref: '#/components/schemas/Name'}
      example: orders
    version:
      name: version
      in: path
      required: true
      schema: {type: integer, format: int64, minimum: 1}
    grayVersion:
      name: version
      in: path
      required: true
      description: The version that the gray release began with
      schema: {type: integer, format: int64}
      example: 4
    changeSet:
      name: changeSet
      in: path
      required: true
      description: Id of a change set, 1 for the first of its namespace
      schema: {type: integer, format: int64, minimum: 1}
      example: 7
    client:
      name: client
      in: path
      required: true
      description: Identifies a running application; usually the id of its instance
      schema: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$'}
      example: 'orders-2:8080'
    user:
      name: user
      in: path
      required: true
      schema: {$ref: '#/components/schemas/UserName'}
      example: ann
    account:
      name: account
      in: path
      required: true
      description: The name of a local user, or `name@provider`
      schema: {type: string}
      example: eve@sso
    group:
      name: group
      in: path
      required: true
      schema: {$ref: '#/components/schemas/UserName'}
      example: payments
    application:
      name: application
      in: path
      required: true
      description: That of its service
      schema: {$ref: '#/components/schemas/Name'}
      example: orders
    holder:
      name: holder
      in: path
      required: true
      description: '`user:NAME`, `group:NAME` or `application:NAMESPACE:NAME`'
      schema: {type: string, maxLength: 256, pattern: '^(user|group|application):.+$'}
      example: user:ann
    token:
      name: token
      in: path
      required: true
      description: Id of a token, or `current`
      schema: {type: string}
      example: current
    prefix:
      name: prefix
      in: query
      description: What names must begin with
      schema: {type: string, pattern: '^[A-Za-z0-9._-]{0,128}$', default: ''}
    healthy:
      name: healthy
      in: query
      description: Whether only instances are wanted that may be called; while the service is protected these are all but those that are starting, draining or out of service
      schema: {type: boolean, default: false}
    statusOf:
      name: status
      in: query
      schema: {$ref: '#/components/schemas/InstanceStatus'}
    zone:
      name: zone
      in: query
      schema: {type: string}
    cluster:
      name: cluster
      in: query
      schema: {type: string}
    versionOf:
      name: version
      in: query
      description: What the instance runs
      schema: {type: string}
    tag:
      name: tag
      in: query
      description: A tag that the instance carries; several times, all of them
      schema: {type: array, maxItems: 32, items: {type: string}}
    filter:
      name: filter
      in: query
      description: Comparisons, as for `POST …/instances/actions`
      schema: {type: string, maxLength: 1024}
      example: 'metadata.track == blue and version like "1.*"'
    selector:
      name: selector
      in: query
      description: Name of a filter of the definition of the service
      schema: {type: string}
    sort:
      name: sort
      in: query
      description: 'The order; with a hyphen before it the greatest comes first. What does not have it comes last.'
      schema: {type: string, pattern: '^-?(id|status|zone|cluster|version|weight|registered_at)$', default: id}
    wait:
      name: wait
      in: query
      description: How long to wait for a change, PT0S to PT25S; of use together with `If-None-Match`
      schema: {type: string, format: duration, default: PT0S}
    store:
      name: store
      in: path
      required: true
      description: The name of a secret store, which is `vault` or `aws` with an optional suffix
      schema: {type: string, pattern: '^(vault|aws)(-[a-z0-9-]{1,32})?$'}
      example: vault
    limit:
      name: limit
      in: query
      description: Maximum entries of the page
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    cursor:
      name: cursor
      in: query
      description: The `nextCursor` of the previous page; opaque
      schema: {type: string, maxLength: 1024}
    consistency:
      name: consistency
      in: query
      description: How fresh the response must be
      schema: {type: string, enum: [local, linearizable], default: local}
    minRevision:
      name: Roster-Min-Revision
      in: header
      description: A revision that the response shows at least
      schema: {type: integer, format: int64, minimum: 0}
    ifMatch:
      name: If-Match
      in: header
      description: |
        The version that the caller has seen, as an entity tag; several, one of which must be current; or `*` for whatever is there.
        Weak tags (`W/"3"`) never meet it (RFC 9110, section 13.1.1).
      schema: {type: string}
      example: '"3"'
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: Entity tags that the caller has the content of
      schema: {type: string}
      example: '"3"'

  headers:
    Roster-Revision:
      description: A store revision that the response shows, or that the change has made
      required: true
      schema: {type: integer, format: int64, minimum: 0}
    Roster-Lease:
      description: The shared lease that the instance has joined. Without this header, the instance needs its own heartbeats
      schema: {type: string}
    ETag:
      description: The version of the item in quotes
      required: true
      schema: {type: string, pattern: '^"[1-9][0-9]{0,17}"$'}
    KeyTag:
      description: The `modRevision` of the key in quotes
      required: true
      schema: {type: string}
    Retry-After:
      description: When to try again, in seconds
      schema: {type: integer, minimum: 1}
    WWW-Authenticate:
      description: The schemes that are accepted
      schema: {type: string}

  responses:
    NotModified:
      description: The caller has this version already
      headers:
        Roster-Revision: {$ref: '#/components/headers/Roster-Revision'}
        ETag: {$ref: '#/components/headers/ETag'}
    InvalidRequest:
      description: '`invalid-argument`, or `malformed-json`: `violations` says which field and what is expected'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: https://roster.dev/problems/invalid-argument
            title: An argument is not valid
            status: 400
            detail: 'port: expected 1 to 65535'
            instance: /api/v1/namespaces/default/services/inventory/instances/inventory-0:8081
            code: invalid-argument
            requestId: 5f1d0c7b9a3e2d44
            violations: [{field: port, value: '70000', expected: 1 to 65535}]
    InvalidDocument:
      description: '`invalid-document` with line and column; or `invalid-argument`, or `malformed-json`'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: https://roster.dev/problems/invalid-document
            title: The document cannot be parsed
            status: 400
            detail: 'Line 3, column 3: found duplicate key port'
            instance: /api/v1/namespaces/default/configs/orders
            code: invalid-document
            requestId: 5f1d0c7b9a3e2d44
            violations:
              - {field: content, value: '  port: 2', expected: 'YAML 1.1 with a mapping at the top', line: 3, column: 3}
    Unauthenticated:
      description: '`unauthenticated`: no credentials, or ones that are not accepted'
      headers: {WWW-Authenticate: {$ref: '#/components/headers/WWW-Authenticate'}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Forbidden:
      description: '`forbidden`: the role of the caller is too small; `detail` names the role needed and the role held, or says that the environment was deleted'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    EnvironmentNotFound:
      description: '`environment-not-found`: it does not exist, or can no longer be undeleted'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    InstanceNotFound:
      description: '`instance-not-found`: it is not registered, or its time to live has run out'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    InstanceLeaseNotFound:
      description: '`lease-not-found`: the caller has no such lease, or it has ended'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    CheckNotFound:
      description: '`check-not-found`: the instance has no such check that waits for reports; or `instance-not-found`'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    CanaryNotFound:
      description: '`not-found`: the service has no canary, or it has not started yet'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    ImportNotFound:
      description: '`not-found`: this member knows no import of that id'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    ServiceNotFound:
      description: '`service-not-found`: it has no instance and is not defined'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    CounterConflict:
      description: '`counter-mismatch`: the counter has a different value; `conflict`: the sum does not fit, or there are too many counters. Nothing was changed'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    PropertyNotEditable:
      description: '`property-not-editable`. The violation `reason` has one of `unreadable`, `no_document`, `missing`, `exists`, `shared`, `inherited`, `overridden`, `order`, `list_gap`, `moves_secret`, `no_comment`, `separator`, `layout` and `too_many`; each violation `property` names another property that is in the way'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    QueueConflict:
      description: '`queue-full`: the queue holds as many items as it may; or `conflict`. Nothing was changed'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    BarrierConflict:
      description: '`barrier-broken`: one has gone before all had arrived; `parties-mismatch`: the barrier is for another number of parties; or `conflict`. Nothing was changed'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    BarrierNotFound:
      description: '`barrier-not-found`: it does not exist, or not any more'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    SessionNotFound:
      description: '`session-not-found`: it has ended, or belongs to another user'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    ClaimNotFound:
      description: '`claim-not-found`: the claim has ended or was taken away; or `session-not-found`'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    SemaphoreNotFound:
      description: '`semaphore-not-found`: the number of permits is not set; or `claim-not-found`, or `session-not-found`'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    ClaimConflict:
      description: '`already-held`: others hold it; `limit-mismatch`: there are not as many permits; or `conflict`. Nothing was changed'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    KeyNotModified:
      description: The caller has this value already
      headers: {ETag: {$ref: '#/components/headers/KeyTag'}}
    KeyNotFound:
      description: '`key-not-found`: there is none; or `lease-not-found`: it has ended, or is not of these keys'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    KeyMismatch:
      description: '`key-mismatch`: a condition does not hold, and nothing was changed. `ETag` is that of the key, if it exists'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    WatchNotFound:
      description: '`watch-not-found`: the stream has ended, or belongs to another caller'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    ConfigNotFound:
      description: '`config-not-found`: there is no such item, or not any more'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    VersionNotFound:
      description: '`version-not-found`: it never was, is no longer kept or has no content; or `config-not-found`'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    UserNotFound:
      description: '`user-not-found`'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    MemberNotFound:
      description: '`member-not-found`: there is none of this name, or it is a learner and can not lead'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    HolderNotFound:
      description: '`holder-not-found`: there is no such user, group or application, or it was granted nothing'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TokenNotFound:
      description: '`token-not-found`: there is none, or it belongs to another user'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Conflict:
      description: '`conflict`: the change contradicts the current state; or `review-required`: the namespace requires review; or `gray-release-running`: promote or abort it first; or `follows-git`: change it in the repository; or `confirmation-required`: something depends on what would be deleted. Nothing was changed'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    GitSourceNotFound:
      description: '`git-source-not-found`: the namespace follows no Git repository'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
    SecretStoreNotFound:
      description: '`secret-store-not-found`: the namespace has no store of that name'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    SecretNotFound:
      description: '`not-found`: the namespace has no such secret'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    GrayReleaseNotFound:
      description: '`gray-release-not-found`: there is none, or it is no longer kept'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    ChangeSetNotFound:
      description: '`change-set-not-found`: there is none, or it is no longer kept; or `draft-not-found`: it has no draft of the item'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    RevisionCompacted:
      description: '`revision-compacted`: the revision is no longer kept; `oldestRevision` is the oldest that is'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    VersionMismatch:
      description: '`version-mismatch`: `currentVersion` is the current one, absent if there is no such item'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example:
            type: https://roster.dev/problems/version-mismatch
            title: The version is not the current one
            status: 412
            detail: Item default/orders is at version 7
            instance: /api/v1/namespaces/default/configs/orders
            code: version-mismatch
            requestId: 5f1d0c7b9a3e2d44
            violations: []
            currentVersion: 7
    BodyTooLarge:
      description: '`body-too-large`: the body has more than 2 MiB'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    UnsupportedMediaType:
      description: '`unsupported-media-type`: send application/json'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    PreconditionRequired:
      description: '`precondition-required`: the item exists, so `If-Match` is needed; `currentVersion` is its version'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    TooManyRequests:
      description: '`too-many-requests`: too many failed log-ins'
      headers: {Retry-After: {$ref: '#/components/headers/Retry-After'}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    InternalError:
      description: '`internal-error`: the log of the server has more under the request id'
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}
    Unavailable:
      description: |
        `no-leader`, `upgrade-in-progress`, `provider-away`, `git-unavailable`, `overloaded`, `disk-full`, `state-full` or `revision-ahead`: nothing was changed (`outcome` is
        `not-done`). Or `secrets-unavailable`: there is no master key that encrypts or decrypts; nothing was changed. Or `outcome-unknown`: the
        change may have been made, or may yet be.
      headers: {Retry-After: {$ref: '#/components/headers/Retry-After'}}
      content: {application/problem+json: {schema: {$ref: '#/components/schemas/Problem'}}}

  schemas:
    Deletion:
      type: object
      required: [name, removes, instances, tokens]
      properties:
        name: {type: string, description: 'What `confirm` has to name'}
        removes: {type: array, items: {type: string}, description: 'What goes'}
        instances: {type: array, items: {type: string}, description: 'The running instances that are known to depend on it'}
        tokens: {type: array, items: {$ref: '#/components/schemas/DependentToken'}}
        reason: {type: string, description: 'Why it needs a confirmation even without dependents'}
        restorableUntil: {type: string, format: date-time, description: 'Absent if it cannot be brought back'}
    DependentToken:
      type: object
      required: [id, owner, lastUsed]
      properties:
        id: {type: string}
        owner: {type: string, description: 'A user, or `namespace:application`'}
        lastUsed: {type: string, format: date-time}
    Counter:
      type: object
      required: [namespace, name, value, revision]
      properties:
        namespace: {type: string}
        name: {type: string}
        value: {type: integer, format: int64}
        revision: {type: integer, format: int64, description: 'The revision that wrote it, 0 if it was never written'}
    CounterAddRequest:
      type: object
      additionalProperties: false
      properties:
        delta: {type: integer, format: int64, default: 1}
    CounterRequest:
      type: object
      additionalProperties: false
      properties:
        value: {type: integer, format: int64}
        expected: {type: integer, format: int64, description: 'The expected current value'}
    QueueOfferRequest:
      type: object
      additionalProperties: false
      properties:
        value: {type: string, maxLength: 65536}
        capacity: {type: integer, format: int32, description: 'How many items a queue may hold that does not exist yet', minimum: 1, maximum: 10000, default: 1000}
    QueueTakeRequest:
      type: object
      additionalProperties: false
      properties:
        session: {type: string, description: 'Id of the session that takes it until it is acknowledged; without it leaves the queue at once'}
    QueueItem:
      type: object
      required: [namespace, queue, id, value, offeredBy, offeredAt, revision]
      properties:
        namespace: {type: string}
        queue: {type: string}
        id: {type: integer, format: int64, description: Greater than those of all items before it}
        value: {type: string}
        offeredBy: {type: string}
        offeredAt: {type: string, format: date-time}
        session: {type: string, description: The session that has taken it}
        revision: {type: integer, format: int64}
    QueueTaken:
      type: object
      properties:
        item: {$ref: '#/components/schemas/QueueItem'}
    QueueState:
      type: object
      required: [namespace, name, size, taken, capacity, revision]
      properties:
        namespace: {type: string}
        name: {type: string}
        size: {type: integer, format: int32, description: Those that are taken included}
        taken: {type: integer, format: int32, description: And not acknowledged}
        capacity: {type: integer, format: int32}
        revision: {type: integer, format: int64}
        oldestOfferedAt: {type: string, format: date-time, description: 'When the oldest item was offered, taken or not; absent if there is none'}
    ArrivalRequest:
      type: object
      additionalProperties: false
      properties:
        session: {type: string, description: Id of the session}
        parties: {type: integer, format: int32, description: 'How many have to arrive, by which the barrier is made if it does not exist', minimum: 1, maximum: 1000}
    BarrierPhase: {type: string, enum: [waiting, open, broken]}
    BarrierState:
      type: object
      required: [namespace, name, phase, parties, standing, revision]
      properties:
        namespace: {type: string}
        name: {type: string}
        phase: {$ref: '#/components/schemas/BarrierPhase'}
        parties: {type: integer, format: int32, description: How many have to arrive}
        standing: {type: integer, format: int32, description: How many have arrived and not gone since}
        revision: {type: integer, format: int64}
    BarrierStatePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/BarrierState'}}
        nextCursor: {type: string}
    Barrier:
      type: object
      required: [namespace, name, phase, parties, arrivals, revision]
      properties:
        namespace: {type: string}
        name: {type: string}
        phase: {$ref: '#/components/schemas/BarrierPhase'}
        parties: {type: integer, format: int32, description: How many have to arrive}
        arrivals: {type: array, items: {$ref: '#/components/schemas/BarrierArrival'}}
        revision: {type: integer, format: int64}
    BarrierArrival:
      type: object
      required: [arrival, session, sessionName, owner, since, revision]
      properties:
        arrival: {type: string}
        session: {type: string}
        sessionName: {type: string}
        owner: {type: string, description: Name of the user}
        since: {type: string, format: date-time}
        revision: {type: integer, format: int64}
    SessionId: {type: string, description: Made by the server, pattern: '^[0-9a-f]{16}$'}
    SessionRequest:
      type: object
      additionalProperties: false
      properties:
        ttl: {type: string, format: duration, description: 'How long it lives without being kept alive, PT1S to PT1H', default: PT15S}
        name: {type: string, description: 'What people are shown, such as the id of an instance', maxLength: 128}
    CoordinationSession:
      type: object
      required: [namespace, id, ttl, name, owner, openedAt, revision]
      properties:
        namespace: {type: string}
        id: {type: string}
        ttl: {type: string, format: duration}
        name: {type: string}
        owner: {type: string, description: Name of the user who opened it}
        openedAt: {type: string, format: date-time}
        revision: {type: integer, format: int64}
    ClaimRequest:
      type: object
      additionalProperties: false
      properties:
        session: {type: string, description: Id of the session}
        queue: {type: boolean, description: Whether to wait in the queue when others hold it, default: true}
        value: {type: string, description: What others are shown, maxLength: 4096}
    PermitRequest:
      type: object
      additionalProperties: false
      properties:
        session: {type: string, description: Id of the session}
        queue: {type: boolean, description: Whether to wait in the queue when there are too few, default: true}
        permits: {type: integer, format: int32, description: 'How many, all or none', minimum: 1, maximum: 10000, default: 1}
        limit: {type: integer, format: int32, description: 'How many there are in all, by which the semaphore is made if it does not exist', minimum: 1, maximum: 10000}
        value: {type: string, description: What others are shown, maxLength: 4096}
    ValueRequest:
      type: object
      additionalProperties: false
      properties:
        value: {type: string, description: What others are shown, maxLength: 4096}
    LimitRequest:
      type: object
      additionalProperties: false
      properties:
        limit: {type: integer, format: int32, minimum: 1, maximum: 10000}
    Claim:
      type: object
      required: [claim, session, sessionName, owner, held, position, permits, value, since, revision]
      properties:
        claim: {type: string}
        session: {type: string}
        sessionName: {type: string}
        owner: {type: string, description: Name of the user}
        held: {type: boolean}
        position: {type: integer, format: int32, description: '0 if it is held, otherwise the place in the queue, from 1'}
        fencingToken: {type: integer, format: int64, description: 'Greater than those of all earlier holders; absent unless it is held'}
        permits: {type: integer, format: int32}
        value: {type: string}
        since: {type: string, format: date-time}
        revision: {type: integer, format: int64}
    ClaimQueue:
      type: object
      required: [namespace, name, revision, limit, available, claims]
      properties:
        namespace: {type: string}
        name: {type: string}
        revision: {type: integer, format: int64}
        limit: {type: integer, format: int32, description: 'How many permits there are in all, 1 for locks and elections'}
        available: {type: integer, format: int32}
        claims: {type: array, description: 'In the order in which they were made; those that are held come first', items: {$ref: '#/components/schemas/Claim'}}
    ClaimSummary:
      type: object
      required: [namespace, name, limit, held, waiting]
      properties:
        namespace: {type: string}
        name: {type: string}
        limit: {type: integer, format: int32}
        held: {type: integer, format: int32}
        waiting: {type: integer, format: int32}
        claims: {type: array, items: {$ref: '#/components/schemas/Claim'}, description: 'The first five claims, those that are held first'}
    CoordinationSessionPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/CoordinationSession'}}
        nextCursor: {type: string}
    ClaimSummaryPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ClaimSummary'}}
        nextCursor: {type: string}
    NamespaceName: {type: string, pattern: '^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$'}
    Name: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?$'}
    UserName: {type: string, pattern: '^[a-z0-9][a-z0-9._-]{0,62}$'}
    Role: {type: string, enum: [none, reader, application, editor, admin], description: 'Each may do all that the one before may; none is nothing but what was granted'}
    GrantKind: {type: string, enum: [services, items, keys, kv, all, owner, on_call], description: 'Services with their instances, configuration items, coordination objects, or keys with their values. `all` is accepted only in the grants of a request, with a name. It is stored and returned as four grants, one per kind. `owner` and `on_call` name an application; `on_call` without a name covers the namespace'}
    Grant:
      type: object
      required: [role]
      properties:
        role: {$ref: '#/components/schemas/Role', description: Admin on a whole namespace only}
        kind: {$ref: '#/components/schemas/GrantKind', description: On which things; left out for the whole namespace}
        name: {type: string, minLength: 1, maxLength: 513, description: 'On which of them: a name, or a prefix followed by `*`; left out for all. 128 characters at most; for `kv` 512, and `%2A` is a byte'}
    NamespaceGrants:
      type: object
      required: [namespace, grants]
      properties:
        namespace: {type: string, description: 'A namespace, or a pattern such as `pr-*`, which matches no production environment'}
        grants: {type: array, items: {$ref: '#/components/schemas/Grant'}}
    GrantsRequest:
      type: object
      additionalProperties: false
      properties:
        grants: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/Grant'}, description: All of them; required}
        revision: {type: integer, format: int64, minimum: 0, description: 'That of the grants that the caller has seen, 0 for none: others are not replaced then'}
    HolderGrants:
      type: object
      required: [holder, namespace, grants, grantedBy, grantedAt, revision]
      properties:
        holder: {type: string, description: '`user:NAME`, `group:NAME` or `application:NAMESPACE:NAME`'}
        namespace: {type: string, description: 'A namespace, or a pattern such as `pr-*`, which matches no production environment'}
        grants: {type: array, items: {$ref: '#/components/schemas/Grant'}}
        grantedBy: {type: string}
        grantedAt: {type: string, format: date-time}
        revision: {type: integer, format: int64}
    Quota:
      type: object
      properties:
        instances: {type: integer, format: int32, minimum: 1, description: 'Maximum instances of all its services together, counted now and then'}
        items: {type: integer, format: int32, minimum: 1, description: Maximum items of configuration}
        streams: {type: integer, format: int32, minimum: 1, description: 'Maximum streams that follow something in it, at each member'}
        requests: {type: integer, format: int32, minimum: 1, description: 'Maximum requests for something in it that are worked on at the same time, at each member'}
        keys: {type: integer, format: int32, minimum: 1, description: Maximum keys of all its trees together}
        keyBytes: {type: integer, format: int64, minimum: 1, description: Maximum bytes of these keys and their values}
    AccessReport:
      type: object
      required: [namespace, role, holders, more]
      properties:
        namespace: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        kind: {$ref: '#/components/schemas/GrantKind'}
        name: {type: string}
        holders: {type: array, items: {$ref: '#/components/schemas/AccessHolder'}}
        more: {type: boolean, description: Whether there are others}
    AccessHolder:
      type: object
      required: [holder, by]
      properties:
        holder: {type: string}
        by: {type: string, description: 'What it follows from, for people'}
        grant: {$ref: '#/components/schemas/Grant', description: 'The grant that gives the access; without one, only the role'}
        grantedIn: {type: string, description: The namespace or pattern of that grant; absent for a global role or an application's own rights}
    BlockedNames:
      type: object
      required: [names]
      properties:
        names: {type: array, items: {type: string}}
    OnboardingRequest:
      type: object
      additionalProperties: false
      properties:
        namespaces: {type: array, maxItems: 20, items: {type: string}, description: Where; required}
        team: {type: string, description: 'The group that owns it; without one, each member is an owner'}
        members: {type: array, maxItems: 300, items: {type: string}, description: 'The users of a new group, or at most 20 owners'}
        onCall: {type: boolean, default: false, description: Whether the owners may stop and undo changes without review}
        profiles: {type: array, maxItems: 20, items: {type: string}, description: Added to those that it has}
        secrets: {type: boolean, default: false, description: Whether its tokens read the secrets of their namespace}
    OnboardingResult:
      type: object
      required: [groupCreated, environments]
      properties:
        groupCreated: {type: boolean}
        environments: {type: array, items: {$ref: '#/components/schemas/OnboardedEnvironment'}}
    OnboardedEnvironment:
      type: object
      required: [namespace, accountCreated, profiles, granted]
      properties:
        namespace: {type: string}
        accountCreated: {type: boolean}
        profiles: {type: array, items: {type: string}}
        granted: {type: array, items: {type: string}, description: The owners that got a grant}
        token: {type: string, description: 'The secret of a new token; absent if it has a suitable one, or security is disabled'}
    GroupRequest:
      type: object
      additionalProperties: false
      properties:
        role: {$ref: '#/components/schemas/Role', description: 'What its members may do everywhere; none for a new group, otherwise the current one stays'}
        members: {type: array, maxItems: 300, items: {type: string}, description: All members; otherwise the current ones stay}
        revision: {type: integer, format: int64, minimum: 0, description: 'That of the group that the caller has seen, 0 for none: another one is not replaced then'}
        secrets: {type: boolean, description: Whether its members may read the secrets of all namespaces. Without this and `secretNamespaces` the current right stays}
        secretNamespaces: {type: array, maxItems: 100, items: {type: string}, description: Of which namespaces they may read them; not together with `secrets` being true}
    Group:
      type: object
      required: [name, members, createdAt, revision, secrets, secretNamespaces]
      properties:
        name: {type: string}
        role: {$ref: '#/components/schemas/Role', description: Absent for none}
        members: {type: array, items: {type: string}}
        createdAt: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        secrets: {type: boolean, description: Whether its members may read the secrets of all namespaces}
        secretNamespaces: {type: array, items: {type: string}, description: Of which namespaces they may read them otherwise}
    ApplicationRequest:
      type: object
      additionalProperties: false
      properties:
        profiles: {type: array, maxItems: 20, items: {type: string, minLength: 1, maxLength: 63}, description: Under which it runs; otherwise the current ones stay}
    Application:
      type: object
      required: [namespace, name, profiles, createdBy, createdAt, revision, pipeline]
      properties:
        namespace: {type: string}
        name: {type: string}
        profiles: {type: array, items: {type: string}}
        createdBy: {type: string}
        createdAt: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        pipeline: {type: boolean, description: 'Whether it is the account of a pipeline, which has only its grants'}
    Retirement:
      type: object
      required: [deletion, remaining]
      properties:
        deletion: {$ref: '#/components/schemas/Deletion'}
        remaining: {type: array, items: {type: string}, description: 'What stays, each with its reason and next step'}
    RetiredApplication:
      type: object
      required: [namespace, name, retiredAt, retiredBy, restorableUntil, remaining]
      properties:
        namespace: {type: string}
        name: {type: string}
        retiredAt: {type: string, format: date-time}
        retiredBy: {type: string}
        restorableUntil: {type: string, format: date-time}
        remaining: {type: array, items: {type: string}, description: 'What is still there, each with its reason and next step'}
    UndeletedApplication:
      type: object
      required: [namespaces, remaining]
      properties:
        namespaces: {type: array, items: {type: string}, description: Where it is back}
        remaining: {type: array, items: {type: string}, description: 'What is not back, each with its reason or next step'}
    ApplicationTokenRequest:
      type: object
      additionalProperties: false
      properties:
        description: {type: string, minLength: 1, maxLength: 200, description: What it is for; required}
        ttl: {type: string, format: duration, default: PT12H, description: PT1M to P366D}
        secrets: {type: boolean, default: false, description: 'Whether it may read the secrets of its namespace; for callers who may, and admins of everything'}
        renewableFor: {type: string, format: duration, description: 'How long the application can renew it, at most P3660D; P0D for never. The default is three years with a password or single sign-on, and otherwise never'}
    ConfigFormat: {type: string, enum: [yaml, properties, json, toml, xml, text]}
    Action: {type: string, enum: [published, rolled_back, deleted, staged, promoted]}

    InstanceStatus: {type: string, enum: [up, warning, starting, draining, out_of_service, down]}
    StatusSource: {type: string, enum: [registered, checked, overridden, maintenance, flapping]}
    BulkAction: {type: string, enum: [override, amend, release, release_status, release_weight, remove]}
    CheckStatus: {type: string, enum: [passing, warning, critical]}
    InstanceRegistration:
      type: object
      additionalProperties: false
      properties:
        host: {type: string, minLength: 1, maxLength: 253, description: IP address or DNS name; required}
        port: {type: integer, format: int32, minimum: 1, maximum: 65535, description: Main TCP port; required}
        secure: {type: boolean, default: false, description: Whether consumers use TLS on the main port}
        ports:
          type: object
          description: Further ports by name
          maxProperties: 16
          propertyNames: {pattern: '^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$'}
          additionalProperties: {type: integer, format: int32, minimum: 1, maximum: 65535}
        persistent: {type: boolean, default: false, description: 'Whether it lives until it is removed, without heartbeats'}
        ttl: {type: string, format: duration, default: PT30S, description: 'Time to live without a heartbeat, PT1S to P1D; none for a persistent instance'}
        status: {$ref: '#/components/schemas/InstanceStatus', default: up}
        zone: {type: string, minLength: 1, maxLength: 63, description: Failure domain}
        cluster: {type: string, minLength: 1, maxLength: 63, description: Group of instances within the service}
        version: {type: string, minLength: 1, maxLength: 63, description: What it runs}
        tags: {type: array, maxItems: 32, items: {type: string, minLength: 1, maxLength: 63}}
        weight: {type: number, format: double, minimum: 0, maximum: 10000, default: 1, description: 'Share of the traffic beside the others; 0 means none'}
        metadata:
          type: object
          maxProperties: 64
          propertyNames: {minLength: 1, maxLength: 63}
          additionalProperties: {type: string, maxLength: 1024}
        checks: {type: array, maxItems: 8, items: {$ref: '#/components/schemas/CheckRegistration'}}
    TcpProbe:
      type: object
      description: A member connects to a port of the instance
      properties:
        port: {type: integer, format: int32, minimum: 1, maximum: 65535, description: 'Without, the main port'}
    HttpProbe:
      type: object
      description: 'A member asks the instance by HTTP/1.1: 200 to 299 passes, 429 is a warning, all others are critical'
      properties:
        path: {type: string, pattern: '^/', maxLength: 512, default: /}
        port: {type: integer, format: int32, minimum: 1, maximum: 65535, description: 'Without, the main port'}
        tls: {$ref: '#/components/schemas/ProbeTls'}
    GrpcProbe:
      type: object
      description: 'A member asks the instance by grpc.health.v1.Health/Check: SERVING passes, everything else is critical'
      properties:
        service: {type: string, maxLength: 256, description: 'Which service of the server is asked for; without, the server as a whole'}
        port: {type: integer, format: int32, minimum: 1, maximum: 65535, description: 'Without, the main port'}
        tls: {$ref: '#/components/schemas/ProbeTls'}
    ProbeTls:
      type: object
      description: 'The member speaks TLS, 1.2 or newer, and verifies the certificate'
      properties:
        ca: {type: string, maxLength: 8192, description: 'Authorities that the member trusts, as PEM: 1 to 4 certificates; without, those that its Java trusts'}
        serverName: {type: string, minLength: 1, maxLength: 253, description: 'The name that is asked for and that the certificate must be for; without, the host of the instance'}
        verify: {type: boolean, default: true, description: 'False disables verification; rejected unless the operators allow it'}
    CheckRegistration:
      type: object
      additionalProperties: false
      description: Just one of ttl, tcp, http and grpc. A member only ever calls the host of the instance.
      properties:
        id: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$', description: Unique within the instance; required}
        ttl: {type: string, format: duration, description: 'For how long a report of the instance holds, PT1S to P1D'}
        tcp: {$ref: '#/components/schemas/TcpProbe'}
        http: {$ref: '#/components/schemas/HttpProbe'}
        grpc: {$ref: '#/components/schemas/GrpcProbe'}
        interval: {type: string, format: duration, default: PT10S, description: 'How often a member calls, PT1S to PT1H'}
        timeout: {type: string, format: duration, description: 'How long a call may take, PT0.1S to the interval; without, PT5S or the interval'}
        successes: {type: integer, format: int32, minimum: 1, maximum: 10, default: 1, description: How many calls in a row must succeed}
        failures: {type: integer, format: int32, minimum: 1, maximum: 10, default: 2, description: How many calls in a row must fail}
        status: {$ref: '#/components/schemas/CheckStatus', default: critical, description: What holds before the first result}
        deregisterAfter: {type: string, format: duration, description: 'How long it may be critical before the instance is removed, PT1M to P365D; without, for ever'}
    Check:
      type: object
      required: [id, status, output, since]
      properties:
        id: {type: string}
        ttl: {type: string, format: duration}
        tcp: {$ref: '#/components/schemas/TcpProbe'}
        http: {$ref: '#/components/schemas/HttpProbe'}
        grpc: {$ref: '#/components/schemas/GrpcProbe'}
        interval: {type: string, format: duration}
        timeout: {type: string, format: duration}
        successes: {type: integer, format: int32}
        failures: {type: integer, format: int32}
        deregisterAfter: {type: string, format: duration}
        status: {$ref: '#/components/schemas/CheckStatus'}
        output: {type: string, description: The output when it got this status}
        since: {type: string, format: date-time}
    CheckReportRequest:
      type: object
      additionalProperties: false
      properties:
        status: {$ref: '#/components/schemas/CheckStatus', description: Needed}
        output: {type: string, maxLength: 4096, description: 'A message for operators; 512 characters are kept'}
    HeartbeatRequest:
      type: object
      additionalProperties: false
      properties:
        instances: {type: array, minItems: 1, maxItems: 1000, items: {$ref: '#/components/schemas/HeartbeatTarget'}, description: Needed}
    HeartbeatTarget:
      type: object
      additionalProperties: false
      properties:
        namespace: {type: string, default: default}
        service: {type: string, description: Needed}
        id: {type: string, description: Needed}
    HeartbeatResult:
      type: object
      required: [missing]
      properties:
        missing: {type: array, items: {$ref: '#/components/schemas/InstanceName'}, description: 'Not registered, or not any more: they have to register again'}
    InstanceLeaseRequest:
      type: object
      additionalProperties: false
      properties:
        digest: {type: string, description: From the previous response; omit it to get the list of instances}
    InstanceLease:
      type: object
      required: [digest, count]
      properties:
        digest: {type: string, description: An opaque value that changes with the set of instances}
        count: {type: integer, format: int32}
        instances: {type: array, items: {$ref: '#/components/schemas/InstanceName'}, description: Absent if the request had this digest}
    InstanceName:
      type: object
      required: [namespace, service, id]
      properties:
        namespace: {type: string}
        service: {type: string}
        id: {type: string}
    Instance:
      type: object
      required: [namespace, service, id, host, port, secure, ports, status, statusSource, statusSince, flapping, statusChanges, tags, weight, metadata, checks, registeredAt, revision]
      properties:
        namespace: {type: string}
        service: {type: string}
        id: {type: string}
        host: {type: string}
        port: {type: integer, format: int32}
        secure: {type: boolean}
        ports: {type: object, additionalProperties: {type: integer, format: int32}}
        ttl: {type: string, format: duration, description: Absent of a persistent instance}
        status: {$ref: '#/components/schemas/InstanceStatus'}
        statusSource: {$ref: '#/components/schemas/StatusSource', description: The reporting member}
        statusSince: {type: string, format: date-time}
        flapping: {type: boolean, description: 'Whether it stays out because it changes too often, until it is steady'}
        statusChanges: {type: integer, format: int32, description: How often it became healthy or ceased to be within the window that ended with the last change}
        zone: {type: string}
        cluster: {type: string}
        version: {type: string}
        tags: {type: array, items: {type: string}}
        weight: {type: number, format: double}
        metadata: {type: object, additionalProperties: {type: string}}
        checks: {type: array, items: {$ref: '#/components/schemas/Check'}}
        override: {$ref: '#/components/schemas/InstanceOverride', description: The operator override}
        maintenance: {$ref: '#/components/schemas/HostMaintenance', description: While its host is in maintenance}
        registeredAt: {type: string, format: date-time}
        revision: {type: integer, format: int64, description: Store revision of the last change of the instance}
        origin: {$ref: '#/components/schemas/InstanceOrigin', description: Absent if it was registered by this API}
        failing: {type: array, items: {$ref: '#/components/schemas/FailingIndicator'}, description: 'Only of an unhealthy instance, and not in lookups'}
        lastResort: {type: boolean, description: 'True if callers get it only because its service has no better instance: in spite of failing indicators, a remembered drain or missing heartbeats'}
        silentSince: {type: string, format: date-time, description: Since when self-preservation keeps it without heartbeats}
    FailingIndicator:
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 128}
        message: {type: string, description: 'Masked and cut to 500 characters; returned to editors of the service only'}
    UnhealthyRequest:
      type: object
      additionalProperties: false
      properties:
        registration: {$ref: '#/components/schemas/InstanceRegistration', description: 'Required. Not persistent, and without checks; its status is ignored'}
        failing: {type: array, minItems: 1, maxItems: 10, items: {$ref: '#/components/schemas/FailingIndicator'}}
    LogLevelRequest:
      type: object
      additionalProperties: false
      properties:
        logger: {type: string, maxLength: 256, description: 'Required. A logger, a logger group or ROOT'}
        level: {type: string, description: 'Required. TRACE, DEBUG, INFO, WARN, ERROR or OFF, in either case'}
        duration: {type: string, format: duration, description: PT1S to PT4H; PT15M if absent}
        reason: {type: string, maxLength: 200, description: For the audit log}
    LogLevelState:
      type: string
      description: '`pending` and `ending` wait for the instance to confirm. `ended` is only in reports'
      enum: [pending, active, failed, ending, ended]
    LogLevelSupport:
      type: string
      description: '`disabled`: the application has opted out. `unsupported`: its client does not receive log levels'
      enum: [enabled, disabled, unsupported, unregistered]
    TemporaryLogLevel:
      type: object
      required: [id, logger, level, state, remaining, endsAt, setAt, setBy, reason]
      properties:
        id: {type: string, description: Setting the same logger again creates another}
        logger: {type: string}
        level: {type: string}
        state: {$ref: '#/components/schemas/LogLevelState'}
        remaining: {type: string, format: duration, description: 'An instance adds this to its monotonic clock, and never moves that deadline later'}
        endsAt: {type: string, format: date-time, description: 'By the server''s clock, for display only'}
        setAt: {type: string, format: date-time}
        setBy: {type: string}
        reason: {type: string}
        error: {type: string, description: Why the instance could not apply it}
        instance: {type: string, description: The instance that it was set for; absent if it was set for all instances of the service}

    ServiceLogLevel:
      type: object
      required: [namespace, service, level, confirmed, instances]
      properties:
        namespace: {type: string}
        service: {type: string}
        level: {$ref: '#/components/schemas/TemporaryLogLevel', description: One for all instances is active once any has confirmed it}
        confirmed: {type: integer, format: int32, description: How many instances have confirmed that it is in effect}
        instances: {type: array, items: {type: string}, description: The ids of those that it is for now}

    ServiceLogLevels:
      type: object
      required: [revision, settable, instances, accepting, levels]
      properties:
        revision: {type: integer, format: int64}
        settable: {type: boolean, description: Whether the caller may set one}
        instances: {type: integer, format: int32, description: How many are registered}
        accepting: {type: array, items: {type: string}, description: The ids of those that accept temporary log levels}
        levels: {type: array, items: {$ref: '#/components/schemas/ServiceLogLevel'}, description: The oldest first}
    InstanceLogLevels:
      type: object
      required: [revision, support, reviewRequired, levels]
      properties:
        revision: {type: integer, format: int64}
        support: {$ref: '#/components/schemas/LogLevelSupport'}
        reviewRequired: {type: boolean, description: If so only admins of the namespace may set a level}
        levels: {type: array, items: {$ref: '#/components/schemas/TemporaryLogLevel'}, description: The oldest first}
    CallReportRequest:
      type: object
      additionalProperties: false
      properties:
        calls: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/CallCountRequest'}, description: Required. The calls since the last report}
        withoutInstance: {type: object, maxProperties: 1000, additionalProperties: {type: integer, format: int32}, description: 'By service, the calls for which no instance could be chosen. They count as errors of the dependency, and for no canary'}
    CallCountRequest:
      type: object
      additionalProperties: false
      properties:
        service: {type: string, description: Required. The called service}
        version: {type: string, description: The version of the called instances}
        errors: {type: integer, format: int32, description: How many of the calls failed}
        latencies: {type: array, maxItems: 31, items: {type: integer, format: int32}, description: 'Required. Calls by latency: bucket i ends at 2^(i/2) ms, and bucket 30 also takes all slower calls'}
        clientErrors: {type: integer, format: int32, description: How many of the calls got a 4xx status}
    RequestReportRequest:
      type: object
      additionalProperties: false
      properties:
        instance: {type: string, maxLength: 256, description: Required. The id of the instance}
        process: {type: string, maxLength: 256, description: 'A random id of its process, sent until one report has been accepted. It marks a start'}
        version: {type: string, maxLength: 1024, description: The version of its code}
        items: {type: object, maxProperties: 100, additionalProperties: {type: integer, format: int64}, description: 'The version of each item that it uses, by namespace/item'}
        changed: {type: array, maxItems: 100, items: {type: string}, description: The items of the last change that this process has received}
        period: {type: string, format: duration, description: Required. The time that the report covers}
        errors: {type: integer, format: int32, description: Requests that ended with a 5xx status or an exception}
        clientErrors: {type: integer, format: int32, description: Requests that ended with a 4xx status}
        timeouts: {type: integer, format: int32, description: 'Requests that were cancelled, or stayed open for five seconds'}
        consecutiveErrors: {type: integer, format: int32, description: How many requests in a row have failed last}
        latencies: {type: array, maxItems: 31, items: {type: integer, format: int32}, description: 'Required. Completed requests by latency, in the buckets of a call report'}
    RequestReportResult:
      type: object
      required: [interval]
      properties:
        interval: {type: string, format: duration, description: When the next report is due}
    RolloutAnalysis:
      type: object
      description: What real requests show about a gray release or a canary
      required: [verdict, message]
      properties:
        verdict: {type: string, description: 'not_judged, healthy, suspect or failed; later releases may add others'}
        message: {type: string, description: 'The evidence, or what is missing, in English'}
        waitingFor: {type: string, description: 'requests, capacity, metrics or approval, if the rollout policy holds the step; clients until a running client reports that it uses the version; resume for a paused canary; other_items if another item of the change is not ready; turn until the default plan has selected instances'}
        deadline: {type: string, format: date-time, description: When the step counts as stalled; absent if it does not advance by itself}
        doubt: {type: string, description: 'Why a user should think again before promoting it by hand, in English; absent if nothing speaks against that'}
    RolloutSettings:
      type: object
      required: [automaticUndo, minRequests, waitForCapacity, manualPromotion, deadline, defaultSteps, number]
      properties:
        automaticUndo: {type: boolean}
        minRequests: {type: integer, format: int32}
        waitForCapacity: {type: boolean}
        manualPromotion: {type: boolean}
        deadline: {type: string, format: duration}
        defaultSteps: {type: array, items: {$ref: '#/components/schemas/RolloutStep'}}
        query: {type: string}
        dataQuery: {type: string}
        number: {type: integer, format: int64, description: '0 for the defaults, incremented on each update'}
    RolloutSettingsRequest:
      type: object
      additionalProperties: false
      properties:
        automaticUndo: {type: boolean, default: false, description: Whether a publication is undone if the requests of its application fail right after it}
        minRequests: {type: integer, format: int32, minimum: 0, maximum: 1000000, default: 0, description: How many requests the new version of a gray release must serve in each step}
        waitForCapacity: {type: boolean, default: false, description: Whether a step of a canary waits until its instances can carry its share}
        manualPromotion: {type: boolean, default: false, description: 'Whether gray releases and canaries stop after their last step, until a user promotes them'}
        deadline: {type: string, format: duration, default: PT30M, description: How long a step may be overdue before a notification is sent}
        defaultSteps: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/RolloutStep'}, description: The steps in which every change is released}
        query: {type: string, maxLength: 2000, description: The PromQL expression that fails a rollout by returning a series}
        dataQuery: {type: string, maxLength: 2000, description: The PromQL expression that must return a series before a step advances}
    RolloutStep:
      type: object
      properties:
        percentage: {type: integer, format: int32, minimum: 1, maximum: 100, description: Required. The share of the instances of each application}
        bake: {type: string, format: duration, default: PT5M, description: How long they are watched}
    RolloutList:
      type: object
      required: [active, items]
      properties:
        active: {type: integer, format: int32, description: 'How many are running or paused, including those beyond the limit'}
        items: {type: array, items: {$ref: '#/components/schemas/Rollout'}}
    Rollout:
      type: object
      required: [kind, name, version, status, step, steps, since]
      properties:
        kind: {type: string, description: gray_release or canary}
        name: {type: string, description: The item or the service}
        version: {type: string}
        status: {type: string, description: 'running, paused, promoted, aborted by a user or another change, or rolled_back by the analysis'}
        step: {type: integer, format: int32}
        steps: {type: integer, format: int32}
        actualPercent: {type: number, format: double, description: 'Its share of the reporting clients, or of the requests for a canary'}
        since: {type: string, format: date-time, description: When the step began or the rollout ended}
        analysis: {$ref: '#/components/schemas/RolloutAnalysis'}
        namespace: {type: string}
        by: {type: string, description: 'The user who started a gray release that is active, or else who caused its state; absent if the server did'}
        comment: {type: string, description: Why a gray release has ended}
        adoption: {$ref: '#/components/schemas/AdoptedVersion', description: What the clients of an active gray release report}
        warnings: {type: array, items: {$ref: '#/components/schemas/GrayWarning'}, description: Those of an active gray release}
    ChangeRegression:
      type: object
      description: A publication after which the requests of a service began to fail, or with which an instance could not start
      required: [item, version, service, at, evidence, undone, atStart]
      properties:
        item: {type: string}
        version: {type: integer, format: int64}
        service: {type: string}
        at: {type: string, format: date-time, description: When Roster noticed it}
        evidence: {type: string, description: 'The failures before and after, in English'}
        undone: {type: boolean, description: Whether Roster has undone the publication}
        notUndoneBecause: {type: string, description: 'Why it has not, although the namespace has automatic undo, or what the undo has kept'}
        atStart: {type: boolean, description: 'Whether a start has failed, and not requests'}
    CallSummary:
      type: object
      required: [calls, errors, p95Millis]
      properties:
        calls: {type: integer, format: int64}
        errors: {type: integer, format: int64}
        p95Millis: {type: number, format: double, description: The upper bound of the bucket with the 95th percentile; 0 without calls}
    ServiceCalls:
      type: object
      required: [start, resolution, versions, complete, unheardMembers]
      properties:
        start: {type: string, format: date-time, description: When the first point begins}
        resolution: {type: string, format: duration, description: The time that a point covers; the last point is still filling}
        versions: {type: array, items: {$ref: '#/components/schemas/VersionCalls'}}
        complete: {type: boolean, description: False if a member has dropped counts at a limit}
        unheardMembers: {type: array, items: {type: string}, description: Members whose counts are missing}
    VersionCalls:
      type: object
      required: [version, total, points]
      properties:
        version: {type: string, description: Empty for instances without one}
        total: {$ref: '#/components/schemas/CallSummary'}
        points: {type: array, items: {$ref: '#/components/schemas/CallSummary'}, description: Oldest first}
    CanaryPhase:
      type: string
      enum: [running, promoted, rolled_back]
    CanaryReason:
      type: string
      description: What a running canary waits for, or why it has ended
      enum: [too_few_calls, interval, inconclusive, passed, errors, latency, manual]
    CanaryStatus:
      type: object
      description: The calls are those of the current or last step
      required: [version, phase, reason, percent, step, steps, interval, minCalls, since, canaryCalls, baselineCalls, unheardMembers, needsReason]
      properties:
        version: {type: string}
        baseline: {type: string, description: Absent if it is compared with all other versions}
        phase: {$ref: '#/components/schemas/CanaryPhase'}
        reason: {$ref: '#/components/schemas/CanaryReason'}
        percent: {type: integer, format: int32, description: The share of the requests that the plan gives it now}
        step: {type: integer, format: int32, description: From 1}
        steps: {type: array, items: {type: integer, format: int32}}
        interval: {type: string, format: duration}
        minCalls: {type: integer, format: int32}
        since: {type: string, format: date-time, description: When the step began or the canary ended}
        by: {type: string, description: The user who caused that; absent if it was automatic}
        canaryCalls: {$ref: '#/components/schemas/CallSummary'}
        baselineCalls: {$ref: '#/components/schemas/CallSummary'}
        unheardMembers: {type: array, items: {type: string}, description: Members whose counts are missing}
        actualPercent: {type: number, format: double, description: "Its share with the instances that are healthy now, of the requests that meet no rule's condition"}
        analysis: {$ref: '#/components/schemas/RolloutAnalysis'}
        actions: {type: array, items: {$ref: '#/components/schemas/CanaryAction'}, description: What the caller may do with it now}
        needsReason: {type: boolean, description: 'Whether the caller has to give a reason for these, as a user on call who is no editor'}
    CanaryAction:
      type: string
      enum: [promote, roll_back, restart, pause, resume, advance]
    CanaryActionRequest:
      type: object
      additionalProperties: false
      properties:
        action: {$ref: '#/components/schemas/CanaryAction', description: Required}
        version: {type: string, description: Required. The version of the canary}
        emergency: {type: string, minLength: 1, maxLength: 200, description: The reason of a user who rolls back while on call}
    LogLevelReportRequest:
      type: object
      additionalProperties: false
      properties:
        levels: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/LevelStateRequest'}, description: Required. Unknown ids are ignored}
    LevelStateRequest:
      type: object
      additionalProperties: false
      properties:
        id: {type: string, description: Required}
        state: {$ref: '#/components/schemas/LogLevelState', description: 'Required: active, failed or ended'}
        error: {type: string, description: Why it failed; 200 characters are kept}
    InstanceReportRequest:
      type: object
      additionalProperties: false
      description: A part that is left out is not known
      properties:
        health: {$ref: '#/components/schemas/HealthTree'}
        lookups: {$ref: '#/components/schemas/InstanceLookups'}
        imports: {$ref: '#/components/schemas/InstanceImports'}
    InstanceReport:
      type: object
      description: A part that is left out is not known
      properties:
        changedAt: {type: string, format: date-time, description: When the report last changed}
        health: {$ref: '#/components/schemas/HealthTree'}
        lookups: {$ref: '#/components/schemas/InstanceLookups'}
        imports: {$ref: '#/components/schemas/InstanceImports'}
    HealthTree:
      type: object
      description: The result of the application's last health check
      required: [status, components, omitted]
      properties:
        status: {type: string, minLength: 1, maxLength: 32}
        group: {type: string, minLength: 1, maxLength: 128, description: 'The health group that was checked, if not the whole health'}
        components: {type: array, maxItems: 64, items: {$ref: '#/components/schemas/ComponentHealth'}}
        omitted: {type: integer, format: int32, minimum: 0, description: 'How many more there are'}
    ComponentHealth:
      type: object
      required: [path, status, ignored]
      properties:
        path: {type: string, minLength: 1, maxLength: 128, description: 'Its name after those of its composites, such as db/replica'}
        status: {type: string, minLength: 1, maxLength: 32}
        reason: {type: string, description: 'Kept for 10 components that are not UP; masked and cut to 500 characters'}
        ignored: {type: boolean, description: Whether its status has no effect on the registration}
    InstanceLookups:
      type: object
      description: The services that the instance has looked up since its start. Whether it calls them is not known
      required: [services, omitted]
      properties:
        services: {type: array, maxItems: 100, items: {type: string}}
        omitted: {type: integer, format: int32, minimum: 0, description: 'How many more there are'}
    InstanceImports:
      type: object
      description: The configuration items that the instance imports, whether or not they exist
      required: [client, items, omitted]
      properties:
        client: {type: string, description: 'Its name among the clients of these items, where its versions and property states are'}
        items: {type: array, maxItems: 20, items: {type: string, description: namespace/name}}
        omitted: {type: integer, format: int32, minimum: 0, description: 'How many more there are'}
    InstanceOrigin:
      type: object
      description: What the client of another registry said of an instance, in its own spelling
      required: [protocol, service, id, host, port, tags, metadata, details]
      properties:
        protocol: {type: string, description: 'By which it registered, such as eureka or consul'}
        service: {type: string}
        id: {type: string}
        host: {type: string}
        port: {type: integer, format: int32, description: 0 if it has none}
        tags: {type: array, items: {type: string}}
        metadata: {type: object, additionalProperties: {type: string}, description: The entries that do not fit the metadata of an instance}
        details: {type: object, additionalProperties: {type: string}, description: 'What else the protocol keeps; for people, since the names may change'}
    InstanceOverride:
      type: object
      required: [metadata, reason, by, at]
      properties:
        status: {$ref: '#/components/schemas/InstanceStatus'}
        weight: {type: number, format: double}
        metadata: {type: object, additionalProperties: {type: string}}
        reason: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}
    OverrideRequest:
      type: object
      additionalProperties: false
      description: At least one of status, weight and metadata
      properties:
        status: {$ref: '#/components/schemas/InstanceStatus'}
        weight: {type: number, format: double, minimum: 0, maximum: 10000}
        metadata:
          type: object
          description: Entries that count beside those of the instance
          maxProperties: 64
          propertyNames: {minLength: 1, maxLength: 63}
          additionalProperties: {type: string, maxLength: 1024}
        reason: {type: string, maxLength: 200}
    HostMaintenance:
      type: object
      required: [host, reason, by, at]
      properties:
        host: {type: string}
        reason: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}
    RememberedOverride:
      type: object
      required: [id, host, override]
      properties:
        id: {type: string}
        host: {type: string}
        hostName: {type: string, description: 'The metadata entry `hostname`, which a registration must have too; without it, the host must be the same'}
        override: {$ref: '#/components/schemas/InstanceOverride'}
        goneAt: {type: string, format: date-time, description: Absent while the instance is registered}
        expiresAt: {type: string, format: date-time, description: Absent while the instance is registered}
    RememberedOverridePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/RememberedOverride'}}
        nextCursor: {type: string}
    HostNamespace:
      type: object
      required: [namespace, instances, inMaintenance]
      properties:
        namespace: {type: string}
        instances: {type: integer, format: int32}
        inMaintenance: {type: boolean}
    HostNamespacePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/HostNamespace'}}
        nextCursor: {type: string}
    HostMaintenancePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/HostMaintenance'}}
        nextCursor: {type: string}
    MaintenanceRequest:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, maxLength: 200}
    BulkRequest:
      type: object
      additionalProperties: false
      properties:
        filter: {type: string, maxLength: 1024, description: 'Which instances; needed without ids, and beside them what must hold, too'}
        service: {type: string, minLength: 1, maxLength: 128, description: 'The service that has the instances of ids; needed with them, and for nothing else'}
        ids: {type: array, maxItems: 10000, items: {type: string, minLength: 1, maxLength: 128}, description: 'Which instances of the service; those that are not registered any more are skipped'}
        action: {$ref: '#/components/schemas/BulkAction', description: Needed}
        override: {$ref: '#/components/schemas/OverrideRequest', description: 'Needed to override and to amend, and for nothing else'}
        reason: {type: string, maxLength: 200, description: 'Why instances are released or removed, for the audit log; an override has its own'}
        preview: {type: boolean, default: false, description: Whether to only preview the changes}
    BulkResult:
      type: object
      required: [revision, preview, changes]
      properties:
        revision: {type: integer, format: int64}
        preview: {type: boolean}
        changes: {type: array, items: {$ref: '#/components/schemas/BulkChange'}, description: 'By service and id, without those that are so already'}
    BulkChange:
      type: object
      required: [before]
      properties:
        before: {$ref: '#/components/schemas/Instance'}
        after: {$ref: '#/components/schemas/Instance', description: Absent when the instance is removed}
    ServiceInstances:
      type: object
      required: [namespace, service, revision, protection, instances]
      properties:
        namespace: {type: string}
        service: {type: string}
        revision: {type: integer, format: int64}
        definition: {$ref: '#/components/schemas/ServiceDefinition', description: Absent when the service is not defined}
        protection: {$ref: '#/components/schemas/Protection', description: Of all instances of the service}
        instances: {type: array, items: {$ref: '#/components/schemas/Instance'}}
    Protection:
      type: object
      required: [active, threshold, healthy, serving]
      description: Whether so many instances have failed at once that callers are given those that failed, too
      properties:
        active: {type: boolean}
        threshold: {type: number, format: double, description: Share of healthy instances below which it is so}
        healthy: {type: integer, format: int32}
        serving: {type: integer, format: int32, description: 'Instances that are meant to serve, healthy or not'}
        expiryHeld: {type: boolean, description: Whether self-preservation is active; absent if not reported}
    InstancePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Instance'}}
        nextCursor: {type: string}
    ServiceDefinitionRequest:
      type: object
      additionalProperties: false
      properties:
        protectionThreshold: {type: number, format: double, minimum: 0, maximum: 1, default: 0, description: 'Share of healthy instances below which callers are given all; 0 means never'}
        owner: {type: string, minLength: 1, maxLength: 200, description: Its owner}
        persistent: {type: boolean, default: false, description: 'Whether it stays however long it has no instance; otherwise it is removed after roster.registry.keep-empty-services'}
        metadata:
          type: object
          maxProperties: 64
          propertyNames: {minLength: 1, maxLength: 63}
          additionalProperties: {type: string, maxLength: 1024}
        selectors:
          type: object
          description: 'Filters by name, for consumers that ask for a selection by its name'
          maxProperties: 16
          propertyNames: {pattern: '^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$'}
          additionalProperties: {type: string, maxLength: 1024}
        slowStart: {type: string, format: duration, default: PT0S, description: 'The time in which a newly healthy instance reaches its full share of the traffic: PT0S, or PT1S to PT1H'}
        flapping: {$ref: '#/components/schemas/FlapRules', description: 'When its instances are taken to flap; without, as for a service that is not defined'}
    FlapRules:
      type: object
      description: An instance that becomes healthy or ceases to be that often within the window stays out until it is steady
      properties:
        changes: {type: integer, format: int32, minimum: 0, maximum: 20, default: 6, description: 'How many changes, 2 to 20; 0 means that none ever flaps'}
        window: {type: string, format: duration, default: PT5M, description: 'How far back changes count, PT10S to P1D'}
        quiet: {type: string, format: duration, default: PT1M, description: 'For how long nothing must have changed before an instance comes back, PT1S to P1D'}
    ServiceDefinition:
      type: object
      required: [namespace, service, protectionThreshold, persistent, metadata, selectors, slowStart, flapping, definedBy, definedAt, revision]
      properties:
        namespace: {type: string}
        service: {type: string}
        protectionThreshold: {type: number, format: double}
        owner: {type: string}
        persistent: {type: boolean}
        metadata: {type: object, additionalProperties: {type: string}}
        selectors: {type: object, additionalProperties: {type: string}, description: Filters by name}
        slowStart: {type: string, format: duration, description: 'PT0S when there is none'}
        flapping: {$ref: '#/components/schemas/FlapRules'}
        definedBy: {type: string}
        definedAt: {type: string, format: date-time}
        revision: {type: integer, format: int64, description: Store revision of the definition}
    StatusRequest:
      type: object
      additionalProperties: false
      properties:
        status: {$ref: '#/components/schemas/InstanceStatus', description: Needed}
    DrainOutcome: {type: string, enum: [acknowledged, deadline], description: 'What came first: all subscribers acknowledged, or the wait timed out'}
    DrainResult:
      type: object
      required: [revision, outcome, instance, subscribers, silent, lagging, pending, unheardMembers]
      properties:
        revision: {type: integer, format: int64, description: The store revision since which it is draining}
        outcome: {$ref: '#/components/schemas/DrainOutcome'}
        instance: {$ref: '#/components/schemas/Instance'}
        subscribers: {type: integer, format: int32, description: Streams that follow the service and acknowledge}
        silent: {type: integer, format: int32, description: 'Streams that follow it and do not acknowledge, which were not waited for'}
        lagging: {type: integer, format: int32, description: How many have not acknowledged the revision}
        pending: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Subscriber'}, description: 'Who they are, those that are furthest behind first'}
        unheardMembers: {type: array, items: {type: string}, description: 'Members that did not respond: their subscribers are unknown'}
    Subscriber:
      type: object
      required: [member, caller, address, since, connected, acknowledged]
      properties:
        name: {type: string, description: What its reader calls itself; absent of one that does not acknowledge}
        member: {type: string, description: The member that serves the stream}
        caller: {type: string}
        address: {type: string}
        since: {type: string, format: date-time}
        connected: {type: boolean, description: 'One that has just ended is remembered for some seconds. For a protocol client, whether it has a watch open'}
        acknowledged: {type: integer, format: int64, description: 'Revision up to which everything is applied, 0 for none'}
        protocol: {type: string, description: 'The protocol of the client, absent for a stream of Roster''s API'}
        application: {type: string, description: 'The name that a protocol client declares, or absent'}
        lastSeen: {type: string, format: date-time, description: 'When a protocol client last asked for the service; absent for a stream'}
    ServiceRouting:
      type: object
      required: [item, rules, lanes, laneInstances, otherCallers]
      properties:
        item: {type: string, description: Name of the configuration item for the rules}
        version: {type: integer, format: int64, description: Its published version; absent if there is no such item}
        error: {type: string, description: Why that version is invalid}
        rules: {type: array, items: {$ref: '#/components/schemas/RoutingRuleState'}, description: In the order in which they are tried}
        lanes: {type: array, items: {$ref: '#/components/schemas/Instance'}, description: 'Up to 200 instances, ordered by their metadata entry lane'}
        laneInstances: {type: integer, format: int32}
        otherCallers: {$ref: '#/components/schemas/ServiceSubscribers'}
    RoutingRuleState:
      type: object
      required: [headers, callers, fallback, subsets]
      properties:
        name: {type: string}
        headers: {type: object, additionalProperties: {type: array, items: {type: string}}, description: 'Required request headers, each with the values that match'}
        callers: {type: array, items: {type: string}, description: The applications that it applies to; empty for all}
        sticky: {type: string, description: The header that keeps a user on one subset}
        fallback: {type: boolean, description: Whether the share of an empty subset goes to other instances}
        subsets: {type: array, items: {$ref: '#/components/schemas/RoutingSubset'}}
    RoutingSubset:
      type: object
      required: [percent, instances]
      properties:
        selector: {type: string, description: Absent for the instances in no other subset}
        percent: {type: number, format: double}
        instances: {type: integer, format: int32, description: How many of its instances take traffic}
    ServiceSubscribers:
      type: object
      required: [namespace, service, revision, acknowledging, silent, subscribers, unheardMembers]
      properties:
        namespace: {type: string}
        service: {type: string}
        revision: {type: integer, format: int64, description: 'A revision that the member that was asked shows, to compare with'}
        acknowledging: {type: integer, format: int32}
        silent: {type: integer, format: int32, description: 'How many do not acknowledge, including all protocol clients'}
        subscribers: {type: array, items: {$ref: '#/components/schemas/Subscriber'}, description: Those that are furthest behind first}
        unheardMembers: {type: array, items: {type: string}, description: 'Members that did not respond: their subscribers are unknown'}
        incomplete: {type: boolean, description: True if a member may have left protocol clients out for lack of room}
    WeightedInstance:
      type: object
      required: [id, host, port, secure, ports, status, weight, slowStart]
      properties:
        id: {type: string}
        host: {type: string}
        port: {type: integer, format: int32}
        secure: {type: boolean}
        ports: {type: object, additionalProperties: {type: integer, format: int32}}
        status: {$ref: '#/components/schemas/InstanceStatus'}
        zone: {type: string}
        weight: {type: number, format: double, description: "Share of the traffic beside the others'; 0 means none as long as another has some"}
        slowStart: {type: boolean, description: Whether it has not come to its weight yet}
    LoadBalancingTable:
      type: object
      required: [namespace, service, revision, zonePreferred, protection, instances]
      properties:
        namespace: {type: string}
        service: {type: string}
        revision: {type: integer, format: int64}
        zone: {type: string, description: The zone of the callers; absent if not given}
        zonePreferred: {type: boolean, description: Whether only instances of that zone have a weight}
        protection: {$ref: '#/components/schemas/Protection'}
        changesAt: {type: string, format: date-time, description: 'When the table next changes without a write, by the clock of the member; absent if it does not'}
        instances: {type: array, items: {$ref: '#/components/schemas/WeightedInstance'}, description: By id}
    ServiceReport:
      type: object
      required: [namespace, revision, total, before, services, needs, owners, similar, unheardMembers]
      properties:
        namespace: {type: string}
        revision: {type: integer, format: int64}
        total: {type: integer, format: int32, description: How many services are as asked for}
        before: {type: integer, format: int32, description: How many of them stand on the pages before this one}
        services: {type: array, items: {$ref: '#/components/schemas/ServiceHealth'}}
        needs: {type: array, items: {$ref: '#/components/schemas/NeedCount'}, description: 'How many there would be for each need, whichever was asked for'}
        owners: {$ref: '#/components/schemas/ValueCounts'}
        similar: {type: array, items: {type: string}, description: Names that are nearly what was looked for when nothing contains it}
        unheardMembers: {type: array, items: {type: string}, description: 'Members that did not respond: their subscribers are unknown'}
        nextCursor: {type: string, description: Absent on the last page}
    NeedCount:
      type: object
      required: [need, services]
      properties:
        need: {$ref: '#/components/schemas/ServiceNeed'}
        services: {type: integer, format: int32}
    ServiceNeed:
      type: string
      enum: [attention, on_purpose, well]
      description: Whether it needs attention, is in an intended state, or is healthy
    ServiceHealth:
      type: object
      required: [name, need, instances, healthy, versions, zones, subscribers]
      properties:
        name: {type: string}
        need: {$ref: '#/components/schemas/ServiceNeed'}
        concern: {$ref: '#/components/schemas/ServiceConcern'}
        instances: {type: integer, format: int32}
        healthy: {type: integer, format: int32, description: How many take traffic}
        versions: {$ref: '#/components/schemas/ValueCounts'}
        zones: {$ref: '#/components/schemas/ValueCounts'}
        subscribers: {type: integer, format: int32, description: 'Streams and protocol clients that subscribe to it, at the members that have responded'}
        changedAt: {type: string, format: date-time, description: 'When something about it changed last, as far as the stored data shows'}
        owner: {type: string}
        originalName: {type: string, description: 'The service''s name in another protocol, absent unless it differs'}
    ServiceConcern:
      type: object
      required: [kind, instances, total, detail, shared, text]
      properties:
        kind: {$ref: '#/components/schemas/ConcernKind'}
        instances: {type: integer, format: int32, description: How many instances it is about}
        total: {type: integer, format: int32, description: How many the service has}
        check: {type: string, description: The check that most of these do not pass; absent if it is no check}
        detail: {type: string, description: What a check or an operator said of most of these; possibly empty}
        by: {type: string, description: The operator who has decided so}
        since: {type: string, format: date-time, description: Since when the first of them is so}
        shared: {type: array, items: {$ref: '#/components/schemas/SharedTrait'}, description: 'What all of these have in common and no other instance has: it may be the cause'}
        text: {type: string, description: The same as a sentence}
        lost: {type: boolean, description: 'True if the kind is `no_instance` and the service has had instances, otherwise absent'}
        callers: {type: array, items: {type: string}, description: 'If the kind is `no_instance`: the services that have called it in the last five minutes; absent if none are known'}
        crashed: {type: boolean, description: 'True if the last instance has crashed, or with the kind `warning` if some have in the last 15 minutes and were not replaced'}
    ConcernKind:
      type: string
      enum: [none_up, protected, down, flapping, starting, warning, no_instance, maintenance, out_of_service, draining, overridden]
      description: The issues of a service, the worst first. Those from `maintenance` on are intended
    SharedTrait:
      type: object
      required: [kind, value]
      properties:
        kind: {$ref: '#/components/schemas/TraitKind'}
        value: {type: string}
    TraitKind:
      type: string
      enum: [version, zone, host]
    ValueCounts:
      type: object
      required: [values, most]
      properties:
        values: {type: integer, format: int32, description: How many values there are}
        most: {type: array, items: {$ref: '#/components/schemas/ValueCount'}, description: The ten most frequent ones}
    ValueCount:
      type: object
      required: [value, count]
      properties:
        value: {type: string}
        count: {type: integer, format: int32}
    SearchResult:
      type: object
      required: [revision, counts, services, instances, items, properties, searchedItems, readers]
      properties:
        revision: {type: integer, format: int64, description: 'The store revision that this shows at least'}
        counts: {type: array, items: {$ref: '#/components/schemas/HitCount'}, description: 'How many hits there are, those that are not listed included; by namespace, without those that have none'}
        services: {type: array, items: {$ref: '#/components/schemas/ServiceHit'}, description: 'Whose name has the text; first those that are called so, then those that begin so'}
        instances: {type: array, items: {$ref: '#/components/schemas/InstanceHit'}, description: 'Whose id or `host:port` has it, by namespace, service and id'}
        items: {type: array, items: {$ref: '#/components/schemas/ConfigSummary'}, description: 'Whose name has it, ordered as services are'}
        properties: {type: array, items: {$ref: '#/components/schemas/ConfigHit'}, description: 'Whose path or value has it, and lines of documents without properties; by namespace, item and line'}
        searchedItems: {type: integer, format: int32, description: 'How many documents were read for this response'}
        nextCursor: {type: string, description: 'Leads to the properties of the documents that were not read yet, absent if all were'}
        readers: {type: array, items: {$ref: '#/components/schemas/ReaderHit'}, description: 'The applications that read a property of this name, or one below it; by namespace and name'}
    ReaderHit:
      type: object
      required: [namespace, application, properties, newest]
      properties:
        namespace: {type: string}
        application: {type: string}
        properties: {type: array, maxItems: 5, items: {type: string}, description: 'The names by which it reads the property, or those below it'}
        newest: {type: boolean, description: 'False if only an earlier build reads it, which may still run'}
    HitCount:
      type: object
      required: [namespace, services, instances, items, properties, readers]
      properties:
        namespace: {type: string, description: 'The namespace'}
        services: {type: integer, format: int32, description: 'How many services'}
        instances: {type: integer, format: int32, description: 'How many instances'}
        items: {type: integer, format: int32, description: 'How many items'}
        properties: {type: integer, format: int32, description: 'How many properties and lines, in the documents that were read for this response'}
        readers: {type: integer, format: int32, description: 'How many applications that read the property'}
    ServiceHit:
      type: object
      required: [namespace, name, need, instances, healthy]
      properties:
        namespace: {type: string, description: 'Its namespace'}
        name: {type: string, description: 'Its name'}
        need: {$ref: '#/components/schemas/ServiceNeed'}
        instances: {type: integer, format: int32, description: 'How many instances are registered'}
        healthy: {type: integer, format: int32, description: 'How many of them take traffic'}
        owner: {type: string, description: 'Its owner, absent if not given'}
        originalName: {type: string, description: 'The service''s name in another protocol, absent unless it differs'}
    InstanceHit:
      type: object
      required: [namespace, service, id, status, host, port]
      properties:
        namespace: {type: string, description: 'Its namespace'}
        service: {type: string, description: 'Its service'}
        id: {type: string, description: 'Its id'}
        status: {$ref: '#/components/schemas/InstanceStatus'}
        host: {type: string, description: 'Where it is called'}
        port: {type: integer, format: int32, description: 'Its main port'}
        originalName: {type: string, description: 'The service''s name in another protocol, absent unless it differs'}
    Overview:
      type: object
      required: [namespace, revision, counts, services, items, changeSets, approvals, grayReleases, locks, maintenance, owners]
      properties:
        namespace: {type: string, description: 'The namespace'}
        revision: {type: integer, format: int64, description: 'The store revision that this shows at least'}
        counts: {$ref: '#/components/schemas/OverviewCounts'}
        services: {type: array, items: {$ref: '#/components/schemas/ServiceHealth'}, description: 'Those that need attention, the worst first'}
        items: {type: array, items: {$ref: '#/components/schemas/AdoptionSummary'}, description: 'Those that a client could not apply, the worst first'}
        changeSets: {type: array, items: {$ref: '#/components/schemas/ChangeSet'}, description: 'Those that were not published at their time, then those that are in review, approved or scheduled'}
        approvals: {type: integer, format: int32, description: 'How many approvals end a review in this namespace; 0 for callers who may read no items'}
        grayReleases: {type: array, items: {$ref: '#/components/schemas/GrayRelease'}, description: 'Those that run or are paused, by item'}
        locks: {type: array, items: {$ref: '#/components/schemas/ClaimSummary'}, description: 'Those that were claimed over 15 minutes ago by their holder while others wait, the oldest first'}
        maintenance: {type: array, items: {$ref: '#/components/schemas/HostMaintenance'}, description: 'Hosts that are in maintenance, by host'}
        owners: {$ref: '#/components/schemas/ValueCounts'}
        ineffectiveItems: {type: array, items: {$ref: '#/components/schemas/AdoptionSummary'}, description: 'Items without errors of which a client reports a property that is not known to be in effect, first the untried ones'}
        regressions: {type: array, items: {$ref: '#/components/schemas/ChangeRegression'}, description: 'Publications after which requests began to fail, the newest first'}
        failures: {type: array, items: {$ref: '#/components/schemas/RequestFailure'}, description: 'Services whose requests fail, the worst first'}
        rollbacks: {type: array, items: {$ref: '#/components/schemas/RolloutEvent'}, description: 'Rollouts that the analysis has rolled back within a day, and running gray releases whose selected instances are all gone'}
        application: {$ref: '#/components/schemas/ApplicationStatus', description: 'The one that was asked for; absent if none was, or if the namespace has nothing of it'}
        tokens: {type: array, items: {$ref: '#/components/schemas/ExpiringToken'}, description: 'Tokens that are in use and about to expire, the next first'}
        stores: {type: array, items: {$ref: '#/components/schemas/FailingStore'}, description: 'Secret stores that fail, the oldest failure first'}
        gitFailure: {$ref: '#/components/schemas/GitFailure', description: 'Why the namespace is not in sync with its Git branch; absent if an owner or application was asked for'}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}, description: 'What needs attention, the worst first, with one finding for each incident'}
        inProgress: {$ref: '#/components/schemas/InProgress'}
    FailingStore:
      type: object
      description: A secret store from which references cannot be refreshed, as far as the caller may read their items
      required: [name, references, item, failure]
      properties:
        name: {type: string}
        references: {type: integer, format: int32, description: 'How many references fail'}
        item: {type: string, description: 'The item with the oldest failure'}
        failure: {$ref: '#/components/schemas/StoreFailure'}
    ExpiringToken:
      type: object
      description: A token that an application uses and that is about to expire; of several, the first to expire
      required: [application, expiresAt, lastUsedAt]
      properties:
        application: {type: string}
        expiresAt: {type: string, format: date-time, description: 'When the application loses access; for a token that is being renewed, when renewal ends'}
        lastUsedAt: {type: string, format: date-time, description: 'When it was last presented, to the hour if that was to another member'}
    GlobalOverview:
      type: object
      required: [revision, total, inNeed, counts, findings, namespaces]
      properties:
        revision: {type: integer, format: int64, description: 'The store revision that this shows at least'}
        total: {type: integer, format: int32, description: 'How many namespaces match the query, listed or not'}
        inNeed: {type: integer, format: int32, description: 'How many of them have a finding'}
        counts: {$ref: '#/components/schemas/OverviewCounts'}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}, description: 'The worst findings of all that match, the worst first'}
        namespaces: {type: array, items: {$ref: '#/components/schemas/NamespaceStatus'}, description: 'The requested page of them'}
        inProgress: {$ref: '#/components/schemas/InProgress', description: 'As many as findings were asked for'}
        space:
          description: Only if the store is 80 % full, or the disk nearly full. Lists the three largest that the caller may read
          $ref: '#/components/schemas/ClusterSpace'
        applications: {$ref: '#/components/schemas/ApplicationListing', description: 'Absent unless they were asked for'}
        tasks: {type: array, items: {$ref: '#/components/schemas/ReviewTask'}, description: 'Up to 100 changes that wait for the caller, the longest waiting first'}
    ReviewTask:
      type: object
      required: [namespace, kind, number, title, author, since]
      properties:
        namespace: {type: string}
        kind: {type: string, description: '`correct` your rejected change set, `publish` an approved one, `review` one, `reply` to a comment, or review an `emergency` publication or the `stop` of a rollout; `start` an approved gray release, `update` an outdated draft, `fix` an invalid one, `wait` for a gray release, or `abandon` a change set that is already in effect'}
        number: {type: integer, format: int64, description: 'The id of the change set, or the version of the emergency'}
        title: {type: string, description: 'The title of the change set, or the item of the emergency'}
        author: {type: string}
        since: {type: string, format: date-time}
        comment: {$ref: '#/components/schemas/HistoryEntry', description: 'The last comment of another user that the caller has not responded to'}
    Finding:
      type: object
      description: Something that needs attention. It has one of concern, item, changeSet, lock, regression, failure, rollback, token, store and gitFailure; a failure may also have a regression.
      required: [namespace, name]
      properties:
        namespace: {type: string, description: 'Its namespace'}
        name: {type: string, description: 'The name of the service, item, lock, store or application, or the title of the change set; "Git" for a Git failure'}
        concern: {$ref: '#/components/schemas/ServiceConcern'}
        item: {$ref: '#/components/schemas/AdoptionSummary'}
        changeSet: {$ref: '#/components/schemas/ChangeSet'}
        lock: {$ref: '#/components/schemas/ClaimSummary'}
        originalName: {type: string, description: 'The service''s name in another protocol, absent unless it differs'}
        regression: {$ref: '#/components/schemas/ChangeRegression'}
        failure: {$ref: '#/components/schemas/RequestFailure', description: 'A service whose requests fail'}
        rollback: {$ref: '#/components/schemas/RolloutEvent', description: 'A rollout that the analysis has rolled back'}
        token: {$ref: '#/components/schemas/ExpiringToken'}
        store: {$ref: '#/components/schemas/FailingStore'}
        gitFailure: {$ref: '#/components/schemas/GitFailure', description: 'Why the namespace is not in sync with its Git branch'}
    NamespaceStatus:
      type: object
      required: [name, counts, servicesDown]
      properties:
        name: {type: string, description: 'Its name'}
        counts: {$ref: '#/components/schemas/OverviewCounts'}
        servicesDown: {type: integer, format: int32, description: 'Services that have instances that are down, or have lost all'}
        requiredApprovals: {type: integer, format: int32, description: 'Approvals that a publication needs, 0 for none; absent if the caller may read no items'}
    InProgress:
      type: object
      required: [rollouts, logLevels]
      properties:
        rollouts: {type: array, items: {$ref: '#/components/schemas/Rollout'}, description: 'The gray releases and canaries that run or are paused, without their analysis'}
        logLevels: {type: array, items: {$ref: '#/components/schemas/ServiceLogLevel'}, description: The temporary log levels of the services that the caller edits}

    OverviewCounts:
      type: object
      required: [services, servicesInNeed, instances, healthyInstances, items, failedItems, failedChangeSets, waitingChangeSets, grayReleases, longHeldLocks, emergencies, hostsInMaintenance, ineffectiveItems, untriedItems, regressions, failingServices, rollbacks, expiringTokens, failingStores, failingGitSources, explained, canaries]
      properties:
        services: {type: integer, format: int32, description: 'All services'}
        servicesInNeed: {type: integer, format: int32, description: 'Services that need attention'}
        instances: {type: integer, format: int32, description: 'All instances'}
        healthyInstances: {type: integer, format: int32, description: 'Instances that take traffic'}
        items: {type: integer, format: int32, description: 'All items, to 20,000'}
        failedItems: {type: integer, format: int32, description: 'Items that a client could not apply'}
        failedChangeSets: {type: integer, format: int32, description: 'Change sets that were not published at their time'}
        waitingChangeSets: {type: integer, format: int32, description: 'Other change sets that are in review, approved or scheduled'}
        grayReleases: {type: integer, format: int32, description: 'Gray releases that run or are paused'}
        longHeldLocks: {type: integer, format: int32, description: 'Locks that are held for long while others wait'}
        emergencies: {type: integer, format: int32, description: 'Versions that were published without review and still wait for one'}
        hostsInMaintenance: {type: integer, format: int32, description: 'Hosts that are in maintenance, whichever owner was asked for'}
        ineffectiveItems: {type: integer, format: int32, description: 'Items without errors of which a client reports a property that is not known to be in effect'}
        untriedItems: {type: integer, format: int32, description: 'Those of them for which a client waits for a restart, or overrides a property that the version changed'}
        regressions: {type: integer, format: int32, description: 'Publications after which requests began to fail, except those of the failing services'}
        failingServices: {type: integer, format: int32, description: 'Services whose requests fail'}
        rollbacks: {type: integer, format: int32, description: 'Rollouts that the analysis has rolled back within a day, or whose selected instances are all gone'}
        expiringTokens: {type: integer, format: int32, description: 'Applications that use a token that is about to expire'}
        failingStores: {type: integer, format: int32, description: 'Secret stores from which references cannot be refreshed'}
        failingGitSources: {type: integer, format: int32, description: 'Namespaces that are not in sync with their Git branch, also if a commit waits for confirmation'}
        explained: {type: integer, format: int32, description: 'The failing services, services in need and rollbacks that are part of the finding about another service'}
        canaries: {type: integer, format: int32, description: 'Canaries that run or are paused'}
    Activity:
      type: object
      description: 'A page of the timeline'
      required: [revision, instancesSince, entries]
      properties:
        revision: {type: integer, format: int64, description: 'The store revision that this shows at least'}
        instancesSince: {type: string, format: date-time, description: 'Since when the responding member knows of deployments, instances and log levels'}
        entries: {type: array, items: {$ref: '#/components/schemas/ActivityEntry'}, description: 'The newest first'}
        nextCursor: {type: string, description: 'For older entries; absent if there are none'}
        restoredAt: {type: string, format: date-time, description: 'When a backup was last restored, which removed the changes made after that backup; absent if never'}
    ActivityEntry:
      type: object
      description: 'A change in the timeline. It has one of change, canary, log level and rotated'
      required: [at, topic, namespace, name]
      properties:
        at: {type: string, format: date-time, description: 'When'}
        topic: {type: string, description: '`configuration`, `flags`, `routing`, `deployments`, `instances`, `log_levels` or `reviews`; later servers may have more'}
        namespace: {type: string, description: 'That of the item or service'}
        name: {type: string, description: 'The item, service or host'}
        relation: {type: string, description: 'To the application that was asked for: `own`, `shared` or `dependency`; else absent'}
        change: {$ref: '#/components/schemas/RecentChange', description: 'A version, an event of a gray release, maintenance, or a change of instances'}
        canary: {$ref: '#/components/schemas/RolloutEvent', description: 'The current step or the end of a canary'}
        logLevel: {$ref: '#/components/schemas/TemporaryLogLevel', description: 'A temporary log level, as it was set; with the state `ended` if it was ended early'}
        changeSet: {$ref: '#/components/schemas/ChangeSetSummary', description: 'The change set that published the version, if the caller may read it'}
        effect: {$ref: '#/components/schemas/VersionEffect', description: 'What the version has changed; absent if that is no longer known'}
        rotated: {type: array, items: {type: string}, description: 'The references of the item that got a new value from their store; only the last rotation of each is known'}
        decision: {$ref: '#/components/schemas/HistoryEntry'}
        restarts: {type: integer, format: int32, description: 'How many routine restarts of instances it stands for; its change is the last start'}
        undoes: {type: integer, format: int64, description: 'The latest version that this one undoes, as a rollback, an undo or its exact inverse'}
        undone: {type: boolean, description: 'True if a later version undoes this one; else absent'}
        withoutReview: {type: boolean, description: 'True if this version was published in an emergency; else absent'}
    VersionEffect:
      type: object
      description: 'What a version has changed in its item'
      required: [count, values]
      properties:
        previousVersion: {type: integer, format: int64, description: 'The version that it replaced; absent if there was none'}
        count: {type: integer, format: int32, description: 'How many properties differ; 0 also if the documents are too large, or have no properties'}
        values: {type: array, items: {$ref: '#/components/schemas/ChangedValue'}, description: 'The first of them'}
        flagsBefore: {type: string, description: 'The previous document of a flag set; absent for other items, and in a large response'}
        flagsAfter: {type: string, description: 'Its new document, likewise'}
    ChangedValue:
      type: object
      description: 'A property that a version has changed. Secrets are masked, and long values are cut off'
      required: [name]
      properties:
        name: {type: string, description: 'The property'}
        before: {type: string, description: 'Absent if it was added'}
        after: {type: string, description: 'Absent if it was removed'}
    RolloutEvent:
      type: object
      description: 'Where a gray release or a canary stands'
      required: [kind, name, version, status, since]
      properties:
        kind: {type: string, description: '`gray_release` or `canary`'}
        name: {type: string, description: 'Of the item or the service'}
        version: {type: string, description: 'Of the item or the code'}
        status: {type: string, description: '`running`, `promoted`, `aborted` by a user, or `rolled_back` by the analysis'}
        since: {type: string, format: date-time, description: 'When the step began or the rollout ended'}
        by: {type: string, description: 'The user who caused that; absent if it was automatic'}
        cause: {type: string, description: 'Why it was rolled back, in English; absent if that is not known'}
    RequestFailure:
      type: object
      description: 'A service whose requests fail'
      required: [service, since, errorPercent, lastChanges, undone]
      properties:
        service: {type: string, description: 'Its name'}
        since: {type: string, format: date-time, description: 'When the first failures were reported'}
        errorPercent: {type: number, format: double, description: 'The share of its latest requests that have failed'}
        errorPercentBefore: {type: number, format: double, description: 'The share before; absent if it had no requests'}
        lastChanges: {type: array, items: {$ref: '#/components/schemas/ActivityEntry'}, description: 'The publications that the evidence points to; empty unless the cause is a change'}
        undone: {type: boolean, description: 'Whether all of them have been undone since'}
        message: {type: string, description: 'The failure and its cause, in English'}
        calls: {type: array, items: {type: string}, description: 'The chain of services whose calls fail, from the one that it calls to the one with the cause'}
        callErrorPercent: {type: number, format: double, description: 'The share of its latest calls to the first of these that have failed; absent if it has reported none'}
        cause: {$ref: '#/components/schemas/FailureCause'}
        alsoFailing: {type: array, items: {type: string}, description: 'In a finding, the other services that fail for that cause'}
        recentChanges: {type: array, items: {$ref: '#/components/schemas/ActivityEntry'}, description: 'The last changes before it, if the cause is not known; nothing points to them'}
    FailureCause:
      type: object
      description: 'The most likely cause of failing requests'
      required: [kind, service, instances]
      properties:
        kind: {type: string, description: 'change, gray_release, canary, deployment, rotation, restore, maintenance, drain, crash, stop, unhealthy, no_instance, health_indicator, instance, unreachable, unknown, or hidden if the caller may not read it; later releases may add others'}
        service: {type: string, description: 'Where it is'}
        at: {type: string, format: date-time, description: 'When it happened; absent if that is not known'}
        item: {type: string, description: 'That of a gray release or rotation'}
        subject: {type: string, description: 'The version of a gray release, canary or deployment, the host in maintenance, or the health check'}
        instances: {type: array, items: {type: string}, description: 'Those that fail or were lost; empty if the service has lost its last one'}
        by: {type: string, description: 'The operator who drained them or began the maintenance'}
        evidence: {type: string, description: 'In English'}
    RequestCharts:
      type: object
      description: 'The requests that a service has served, as its instances or its callers report them'
      required: [day, hour]
      properties:
        day: {$ref: '#/components/schemas/RequestChart', description: 'The last 24 hours'}
        hour: {$ref: '#/components/schemas/RequestChart', description: 'The last hour, in more detail'}
    RequestChart:
      type: object
      description: 'The requests of a service over time'
      required: [start, resolution, points]
      properties:
        start: {type: string, format: date-time, description: 'The beginning of the first point'}
        resolution: {type: string, format: duration, description: 'The length of a point; the last one is still filling'}
        points: {type: array, items: {$ref: '#/components/schemas/CallSummary'}, description: 'Oldest first; one without calls is a gap, for which no requests are known'}
    ApplicationListing:
      type: object
      description: 'A page of the applications of all namespaces'
      required: [total, offset, statuses]
      properties:
        total: {type: integer, format: int32, description: 'How many names match the query'}
        offset: {type: integer, format: int32, description: 'How many of them are on earlier pages'}
        statuses: {type: array, items: {$ref: '#/components/schemas/ApplicationStatus'}, description: 'For each name, the worst first, one for each of at most 20 namespaces that have it'}
    ApplicationStatus:
      type: object
      description: 'An application in one namespace, as far as the caller may read it'
      required: [name, namespace, health, instances, healthyInstances, versions, pendingChanges, items]
      properties:
        name: {type: string, description: 'That of its service and its configuration'}
        originalName: {type: string, description: 'Its name in another protocol, absent unless it differs'}
        namespace: {type: string, description: 'The namespace'}
        health: {type: string, description: '`failing` requests, instances that are `down`, another finding (`warning`), `up` without findings, or `none` without an instance that takes traffic'}
        instances: {type: integer, format: int32, description: 'How many are registered'}
        healthyInstances: {type: integer, format: int32, description: 'How many of them take traffic'}
        versions: {type: array, items: {type: string}, description: 'Of their code, the most frequent first'}
        errorPercent: {type: number, format: double, description: 'The share of its latest requests that have failed; absent if none were reported'}
        pendingChanges: {type: integer, format: int32, description: 'Its change sets that wait, and its rollouts that run'}
        items: {type: array, items: {type: string}, description: 'The first of its own items'}
    RecentChanges:
      type: object
      required: [revision, instancesSince, changes]
      properties:
        revision: {type: integer, format: int64, description: 'The store revision that this shows at least'}
        instancesSince: {type: string, format: date-time, description: 'Since when the responding member follows the changes of instances'}
        changes: {type: array, items: {$ref: '#/components/schemas/RecentChange'}, description: 'The newest first'}
    RecentChangeKind:
      type: string
      enum: [version, gray_release, change_set, maintenance, instances]
    RecentChange:
      type: object
      required: [at, kind, name, number]
      properties:
        at: {type: string, format: date-time, description: 'When'}
        kind: {$ref: '#/components/schemas/RecentChangeKind'}
        name: {type: string, description: 'The item, the title of the change set, the host or the service'}
        number: {type: integer, format: int64, description: 'The version, the id of the change set, or how many instances changed alike within a minute; 0 for a host'}
        version: {$ref: '#/components/schemas/ConfigVersion'}
        grayEvent: {$ref: '#/components/schemas/GrayEvent'}
        changeSet: {$ref: '#/components/schemas/ChangeSetSummary'}
        maintenance: {$ref: '#/components/schemas/HostMaintenance'}
        instance: {$ref: '#/components/schemas/InstanceHistoryEntry'}
    InstanceChangeKind:
      type: string
      enum: [registered, status, weight, left]
    InstanceHistoryEntry:
      type: object
      required: [at, id, kind, status, source, weight, detail, revision]
      properties:
        at: {type: string, format: date-time, description: 'When; of one that left, when the responding member learned of it'}
        id: {type: string, description: 'Id of the instance'}
        kind: {$ref: '#/components/schemas/InstanceChangeKind'}
        before: {$ref: '#/components/schemas/InstanceStatus'}
        status: {$ref: '#/components/schemas/InstanceStatus'}
        source: {$ref: '#/components/schemas/StatusSource'}
        weight: {type: number, format: double, description: 'The weight that counts'}
        version: {type: string, description: 'What it runs, absent if it does not say'}
        check: {type: string, description: 'The check that it does not pass, absent if that is not the reason'}
        detail: {type: string, description: 'What the check or the operator said, possibly empty'}
        by: {type: string, description: 'The operator who has decided so, absent if there is none'}
        revision: {type: integer, format: int64, description: 'Store revision of the change'}
        cause: {$ref: '#/components/schemas/InstanceChangeCause'}
    InstanceChangeCause:
      type: string
      enum: [deregistered, expired, unhealthy]
      description: It stopped or was removed; its heartbeats ended; it reports failing health indicators. Absent for other changes, or if not known
    ServiceHistory:
      type: object
      required: [namespace, name, since, changes]
      properties:
        namespace: {type: string, description: 'Its namespace'}
        name: {type: string, description: 'Its name'}
        since: {type: string, format: date-time, description: 'No change after this time is missing'}
        changes: {type: array, items: {$ref: '#/components/schemas/InstanceHistoryEntry'}, description: 'The newest first, at most 100'}
    ServiceDependencies:
      type: object
      required: [namespace, dependencies, complete, unheardMembers]
      properties:
        namespace: {type: string, description: 'The namespace'}
        dependencies: {type: array, items: {$ref: '#/components/schemas/ServiceDependency'}, description: 'By service and follower'}
        complete: {type: boolean, description: 'False if there are more than are listed'}
        unheardMembers: {type: array, items: {type: string}, description: 'Members that did not respond: their subscribers are unknown'}
    ServiceDependency:
      type: object
      required: [follower, registered, service, streams]
      properties:
        follower: {type: string, description: 'A service of the same namespace, or else the caller whose credentials the streams were begun with'}
        registered: {type: boolean, description: 'Whether the follower is a service'}
        service: {type: string, description: 'The service that is followed'}
        streams: {type: integer, format: int32, description: 'By how many streams and protocol clients'}
        followerOriginalName: {type: string, description: 'The follower''s name in another protocol, absent unless it differs'}
        serviceOriginalName: {type: string, description: 'The service''s name in another protocol, absent unless it differs'}
        callsPerMinute: {type: integer, format: int64, description: The calls that the follower has reported in the last minute; absent if none are known}
        errorsPerMinute: {type: integer, format: int64, description: How many of them failed}
    SignOfLife:
      type: object
      required: [session, ttl, silentFor]
      properties:
        session: {type: string, description: 'Id of the session'}
        ttl: {type: string, format: duration, description: 'How long it lives without being kept alive'}
        silentFor: {type: string, format: duration, description: 'For how long it was not kept alive, at most `ttl`; a new leader counts from its election'}
    QueueStatePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/QueueState'}}
        nextCursor: {type: string, description: Absent on the last page}
    CounterPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Counter'}}
        nextCursor: {type: string, description: Absent on the last page}
    SignOfLifePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/SignOfLife'}}
        nextCursor: {type: string, description: Absent on the last page}
    ServiceSummary:
      type: object
      required: [namespace, name, instances, healthy, protectionActive]
      properties:
        namespace: {type: string}
        name: {type: string}
        instances: {type: integer, format: int32, minimum: 0}
        healthy: {type: integer, format: int32, minimum: 0}
        protectionActive: {type: boolean, description: 'Whether so many have failed that callers are given those that failed, too'}
        owner: {type: string}
        originalName: {type: string, description: 'The service''s name in another protocol, absent unless it differs'}

    PublishRequest:
      type: object
      additionalProperties: false
      properties:
        format: {$ref: '#/components/schemas/ConfigFormat', description: Needed}
        content: {type: string, description: 'The whole document, to 1 MiB of UTF-8; required'}
        comment: {type: string, maxLength: 500, description: Why}
        emergency: {type: string, minLength: 1, maxLength: 200, description: 'Why it cannot wait for the review that the namespace requires, in one line; for its admins'}
    HistoryEntry:
      type: object
      description: A decision about a change set or a canary
      required: [kind, by, at]
      properties:
        kind: {type: string, description: '`proposed`, `commented`, `approved`, `rejected`, `reopened`, `scheduled`, `held`, `abandoned` or `published`; for a canary `started`, `advanced`, `paused`, `resumed`, `promoted` or `rolled_back`. Later servers may have more'}
        by: {type: string, description: 'The user, or `(automatic)`'}
        personId: {type: string, description: 'The permanent id of that user, which differs from that of another with the same name'}
        at: {type: string, format: date-time}
        comment: {type: string, description: 'The comment of the user, the scheduled time, or why it happened automatically'}
        step: {type: integer, format: int32, description: The step of the canary afterwards}
        percent: {type: integer, format: int32, description: The share of the canary afterwards}
    RollbackRequest:
      type: object
      additionalProperties: false
      properties:
        toVersion: {type: integer, format: int64, minimum: 1, description: The version whose document is wanted; required}
        comment: {type: string, maxLength: 500, description: Why}
        emergency: {type: string, minLength: 1, maxLength: 200, description: 'Why it cannot wait for the review that the namespace requires, in one line; for its admins'}
        restoreSecrets: {type: boolean, description: Whether secrets get their earlier values too}
        enableFlags: {type: boolean, description: Whether flags that are disabled now may be enabled}
        preview: {type: boolean, description: Whether to return the result without publishing it}
    ConfigItem:
      type: object
      required: [namespace, name, format, content, version, contentHash, publishedAt, publishedBy, revision]
      properties:
        namespace: {type: string}
        name: {type: string}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        content: {type: string}
        version: {type: integer, format: int64, description: Never used twice for an item}
        contentHash: {type: string, description: 'SHA-256 of the content in UTF-8, in hexadecimal'}
        comment: {type: string}
        publishedAt: {type: string, format: date-time}
        publishedBy: {type: string}
        revision: {type: integer, format: int64, description: Store revision of this version}
        staged: {type: boolean, description: 'Present if this is the version of a gray release, which only some clients get'}
    PublishedConfig:
      type: object
      required: [namespace, name, format, content, version, contentHash, publishedAt, publishedBy, revision]
      properties:
        namespace: {type: string}
        name: {type: string}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        content: {type: string}
        version: {type: integer, format: int64, description: Never used twice for an item}
        contentHash: {type: string, description: 'SHA-256 of the content in UTF-8, in hexadecimal'}
        comment: {type: string}
        publishedAt: {type: string, format: date-time}
        publishedBy: {type: string}
        revision: {type: integer, format: int64, description: Store revision of this version}
        hints: {type: array, items: {$ref: '#/components/schemas/ConfigHint'}, description: Text that Spring applications may interpret unexpectedly; absent if there is none}
        staged: {type: boolean, description: 'True if the default plan releases it in steps, as the gray release of this version; otherwise absent'}
        kept: {type: array, items: {$ref: '#/components/schemas/UndoNote'}, description: The secrets and disabled flags that stay as they are}
        warning: {type: string, description: 'In English, if a rollback brings back values that were rejected, failed or undone'}
    ConfigSummary:
      type: object
      required: [namespace, name, format, version, contentHash, publishedAt, publishedBy]
      properties:
        namespace: {type: string}
        name: {type: string}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        version: {type: integer, format: int64}
        contentHash: {type: string}
        publishedAt: {type: string, format: date-time}
        publishedBy: {type: string}
    ConfigVersion:
      type: object
      required: [version, action, format, contentHash, publishedAt, publishedBy, revision]
      properties:
        version: {type: integer, format: int64}
        action: {$ref: '#/components/schemas/Action'}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        contentHash: {type: string}
        restoredVersion: {type: integer, format: int64, description: Of a rollback}
        comment: {type: string}
        publishedAt: {type: string, format: date-time}
        publishedBy: {type: string}
        revision: {type: integer, format: int64}
        emergency: {$ref: '#/components/schemas/EmergencyPublication', description: Only of versions that were published without review}
        changeSet: {type: integer, format: int64, description: 'The change set that has published it, if that is still kept and the caller may read it'}
        writtenBy: {type: array, items: {type: string}, description: The authors of that change set}
        undoneBy: {type: integer, format: int64, description: 'In the history of a property, or of an item with `undos=true`, the version that has undone it'}
    FeatureFlag:
      type: object
      required: [set, key, enabled, type, targeted, changedAt]
      properties:
        set: {type: string}
        key: {type: string}
        enabled: {type: boolean}
        type: {type: string, description: 'boolean, string, number or object'}
        defaultVariant: {type: string}
        targeted: {type: boolean, description: Whether a targeting rule is in effect}
        owner: {type: string}
        description: {type: string}
        changedAt: {type: string, format: date-time, description: 'When its state, variants or rules last changed'}
        lastUsedAt: {type: string, format: date-time, description: Up to an hour too early; absent if no use was reported}
        stale: {$ref: '#/components/schemas/FlagStaleness'}
    FlagStaleness:
      type: string
      description: '`expired`: past the date in its metadata. For 30 days, `unused`: not evaluated; `constant`: unchanged with no rule in effect'
      enum: [expired, unused, constant]
    FeatureFlags:
      type: object
      required: [total, stale, items, invalidSets]
      properties:
        total: {type: integer, format: int32, description: Flags that match `set` and `q`}
        stale: {type: integer, format: int32, description: How many of those are stale}
        items: {type: array, items: {$ref: '#/components/schemas/FeatureFlag'}, description: By set and key}
        invalidSets: {type: array, items: {type: string}, description: Sets with errors}
    FlagStateRequest:
      type: object
      additionalProperties: false
      properties:
        enabled: {type: boolean, description: Required}
        emergency: {type: string, maxLength: 200, description: Why it cannot wait for a required review; for admins of the namespace}
    FlagUsesRequest:
      type: object
      additionalProperties: false
      properties:
        flags: {type: array, maxItems: 1000, items: {type: string}, description: Required. Unknown keys are ignored}
    EmergencyPublication:
      type: object
      required: [namespace, name, version, reason, publishedBy, publishedAt]
      properties:
        namespace: {type: string}
        name: {type: string}
        version: {type: integer, format: int64}
        reason: {type: string, description: Why it could not wait}
        publishedBy: {type: string}
        publishedAt: {type: string, format: date-time}
        changeSet: {type: integer, format: int64, description: The change set that it is from}
        reviewedBy: {type: string, description: Who has looked at it afterwards; not there while it waits for that}
        reviewedAt: {type: string, format: date-time}
        comment: {type: string, description: The review comment}
        actions: {type: array, items: {type: string}, description: '`review` if the caller may review it; only in the list of those that wait'}
        stopped: {type: boolean, description: 'True if the user did not publish the version, but stopped its canary or gray release; else absent'}
    EmergencyPublicationPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/EmergencyPublication'}}
        nextCursor: {type: string}
    ReviewRequest:
      type: object
      additionalProperties: false
      properties:
        comment: {type: string, maxLength: 500, description: A comment}

    UndeleteRequest:
      type: object
      additionalProperties: false
      properties:
        comment: {type: string, maxLength: 500, description: Why}
    ChangeAction: {type: string, enum: [publish, roll_back, delete, undelete]}
    ConfigChangeRequest:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, description: Name of the item; required}
        action: {$ref: '#/components/schemas/ChangeAction', description: Needed}
        expectedVersion: {type: integer, format: int64, minimum: 0, description: 'The version that the author has seen; 0: none may exist'}
        format: {$ref: '#/components/schemas/ConfigFormat', description: Needed to publish}
        content: {type: string, description: 'The whole document, to 1 MiB of UTF-8; needed to publish'}
        toVersion: {type: integer, format: int64, minimum: 1, description: Needed to roll back}
        comment: {type: string, maxLength: 500, description: Why}
    ConfigChangesRequest:
      type: object
      additionalProperties: false
      properties:
        changes: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/ConfigChangeRequest'}, description: Needed}
        emergency: {type: string, minLength: 1, maxLength: 200, description: 'Why it cannot wait for the review that the namespace requires, in one line; for its admins'}
    ConfigPreview:
      type: object
      required: [changes, rejections]
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/PreviewedChange'}}
        rejections: {type: array, items: {$ref: '#/components/schemas/ClientRejection'}}
    PreviewedChange:
      type: object
      description: Secrets are masked, and `(new)` follows one that is replaced. After 512 KiB of documents, the further items lack them
      required: [name, deleted]
      properties:
        name: {type: string}
        baseVersion: {type: integer, format: int64, description: Left out if the item does not exist}
        version: {type: integer, format: int64, description: Left out if a review comes first}
        deleted: {type: boolean}
        before: {type: string}
        after: {type: string}
        warning: {type: string, description: 'In English, if it brings back values that were rejected, failed or undone'}
    ClientRejection:
      type: object
      description: Running clients that will reject a document. Reported for the first 200 items of a preview
      required: [item, clients, reason]
      properties:
        item: {type: string}
        application: {type: string}
        clients: {type: integer, format: int32}
        reason: {type: string}
        missing: {type: string, description: 'The property that the change removes, and that new instances cannot start without'}
        secrets: {type: boolean, description: 'True if the reason is that their token may not read secrets; else absent'}
    GitOverride:
      type: object
      required: [item, flag, by, at]
      properties:
        item: {type: string}
        flag: {type: string}
        by: {type: string}
        reason: {type: string}
        at: {type: string, format: date-time}
    UndoRequest:
      type: object
      additionalProperties: false
      properties:
        changeSet: {type: integer, format: int64, description: 'The change set to revert; either this, `versions` or `at`'}
        at: {type: string, format: date-time, description: The time to restore}
        application: {type: string, description: 'With `at`: the application to restore; left out for the whole namespace'}
        preview: {type: boolean, default: false}
        revision: {type: integer, format: int64, description: That of the preview; the undo is rejected if an item has changed since}
        conflicts: {$ref: '#/components/schemas/UndoResolution', description: Required if there are conflicts}
        restoreSecrets: {type: boolean, default: false, description: Whether secrets get their earlier values too}
        enableFlags: {type: boolean, default: false, description: Whether flags that are disabled now may be enabled}
        comment: {type: string, maxLength: 500}
        emergency: {type: string, minLength: 1, maxLength: 200, description: Why it cannot wait for review; for admins and users who are on call}
        versions: {type: object, additionalProperties: {type: array, items: {type: integer, format: int64}}, description: 'The versions to revert, by item; at most 20'}
    UndoResolution: {type: string, enum: [keep, overwrite], description: '`overwrite` loses later edits; other conflicts stay as they are'}
    UndoReason: {type: string, enum: [changed_again, history_pruned, gray_release, secret, disabled_flag]}
    UndoNote:
      type: object
      required: [item, reason]
      properties:
        item: {type: string}
        name: {type: string, description: A property or flag; left out for the item as a whole}
        reason: {$ref: '#/components/schemas/UndoReason'}
    UndoResult:
      type: object
      required: [revision, review, changes, conflicts, kept, rejections]
      properties:
        revision: {type: integer, format: int64}
        review: {type: boolean, description: 'Whether it needs a review, and so is not published at once'}
        changeSet: {type: integer, format: int64, description: The change set that awaits that review}
        changes: {type: array, items: {$ref: '#/components/schemas/PreviewedChange'}}
        conflicts: {type: array, items: {$ref: '#/components/schemas/UndoNote'}}
        kept: {type: array, items: {$ref: '#/components/schemas/UndoNote'}}
        rejections: {type: array, items: {$ref: '#/components/schemas/ClientRejection'}}
        deletions: {type: array, items: {$ref: '#/components/schemas/Deletion'}, description: 'Of a preview, those that need a confirmation; left out if none does'}
        companions: {type: object, additionalProperties: {type: integer, format: int64}, description: 'Of a preview for one version, up to 20 versions of other items that were published with it'}
    ChangedConfig:
      type: object
      required: [name, version]
      properties:
        name: {type: string}
        version: {$ref: '#/components/schemas/ConfigVersion'}
    ConfigChanges:
      type: object
      required: [revision, changes]
      properties:
        revision: {type: integer, format: int64, description: Store revision of all changes}
        changes: {type: array, items: {$ref: '#/components/schemas/ChangedConfig'}}
        kept: {type: array, items: {$ref: '#/components/schemas/UndoNote'}, description: The secrets and disabled flags that stay as they are}
    ConfigDetailsRequest:
      type: object
      additionalProperties: false
      properties:
        labels: {type: object, additionalProperties: {type: string}, description: 'At most 32, keys to 63 and values to 128 characters'}
        owner: {type: string, maxLength: 200, description: Its owner}
        description: {type: string, maxLength: 2000, description: What it is for}
        emergency: {type: string, minLength: 1, maxLength: 200, description: 'Needed to change a label `apollo/*` or `nacos/*` where review is required; for admins of the namespace'}
    ConfigDetails:
      type: object
      required: [labels, number]
      properties:
        labels: {type: object, additionalProperties: {type: string}}
        owner: {type: string}
        description: {type: string}
        number: {type: integer, format: int64, description: Incremented each time it was set; 0 if it never was}
    HistoryPurge:
      type: object
      properties:
        deletedItems: {type: boolean, description: 'Whether deleted items lose all their documents, so that they cannot be undeleted'}
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/PurgedVersions'}, description: The largest first; required in a request}
        more: {type: boolean, description: 'In a preview, whether further items have such versions'}
    PurgedVersions:
      type: object
      properties:
        item: {type: string, description: Required in a request}
        versions: {type: array, items: {type: integer, format: int64}, description: Oldest first; required in a request}
        bytes: {type: integer, format: int64, description: The memory that they take; ignored in a request}
    ConfigHistoryPolicyRequest:
      type: object
      additionalProperties: false
      properties:
        maxVersions: {type: integer, format: int32, minimum: 2, maximum: 1000, description: Maximum versions of an item; required}
        maxAge: {type: string, format: duration, description: 'Versions that were published longer ago go, save for the last two; 1 to 3,650 days'}
    ConfigHistoryPolicy:
      type: object
      required: [maxVersions, number]
      properties:
        maxVersions: {type: integer, format: int32}
        maxAge: {type: string, format: duration}
        number: {type: integer, format: int64, description: Incremented each time it is set}
    ConfigMetadata:
      type: object
      required: [application, number, properties, refuse]
      properties:
        application: {type: string}
        number: {type: integer, format: int64, description: Incremented with each upload; 0 if no metadata is uploaded}
        properties: {type: integer, format: int32, description: How many properties are uploaded}
        refuse: {type: boolean, description: Whether documents that violate the uploaded metadata are rejected}
        supplied: {$ref: '#/components/schemas/SuppliedMetadata'}
    SuppliedMetadata:
      type: object
      required: [refuse, builds]
      properties:
        refuse: {type: boolean, description: Whether documents that violate what the application has supplied are rejected}
        builds:
          type: array
          description: The latest builds that differ in their metadata, newest first
          items: {$ref: '#/components/schemas/MetadataBuild'}
    MetadataBuild:
      type: object
      required: [suppliedAt, suppliedBy, files, missingFiles, properties, names, bytes]
      properties:
        suppliedAt: {type: string, format: date-time, description: When it was first supplied}
        suppliedBy: {type: string, description: The caller that supplied it}
        files: {type: integer, format: int32, description: How many metadata files the build has}
        missingFiles: {type: integer, format: int32, description: How many of them the server does not have}
        properties: {type: integer, format: int32, description: How many properties the stored files describe; one in two files counts twice}
        names: {type: integer, format: int32, description: How many further names the build reads}
        bytes: {type: integer, format: int64, description: The stored size of its names and files; files are shared within the namespace}
    MetadataManifestRequest:
      type: object
      additionalProperties: false
      properties:
        files:
          type: array
          description: The SHA-256 of each metadata file in lower-case hexadecimal, 1 to 200; required
          items: {type: string}
        names:
          type: array
          description: Further properties that the build reads, 131,072 characters in all; `a.b.*` stands for `a.b` and all below it
          items: {type: string, maxLength: 255}
    MissingMetadata:
      type: object
      required: [files]
      properties:
        files:
          type: array
          description: The hashes of the files to send
          items: {type: string}
    MetadataPolicyRequest:
      type: object
      additionalProperties: false
      properties:
        refuse: {type: boolean, description: Whether documents that violate the supplied metadata are rejected; required}
    ConfigSchemaRequest:
      type: object
      additionalProperties: false
      properties:
        schema: {type: string, maxLength: 262144, description: The JSON Schema; empty for none; required}
    ConfigSchema:
      type: object
      required: [schema, number]
      properties:
        schema: {type: string, description: The JSON Schema; empty if there is none}
        number: {type: integer, format: int64, description: Incremented each time it was set; 0 if it never was}
    ConfigFindingKind: {type: string, enum: [unknown, wrong_type, deprecated, removed, schema]}
    ConfigFinding:
      type: object
      required: [kind, line, column, path, problem, expected]
      properties:
        kind: {$ref: '#/components/schemas/ConfigFindingKind'}
        line: {type: integer, format: int32, description: From 1}
        column: {type: integer, format: int32, description: From 1}
        path: {type: string, description: Name of the property; empty for the document as a whole}
        problem: {type: string, description: What is wrong}
        expected: {type: string, description: What would be right}
        replacement: {type: string, description: The name to write instead of a misspelt or deprecated one}
        rejects: {type: boolean, description: Whether it prevents publishing}
        applications: {type: array, items: {type: string}, description: 'The applications that it is about, if the item is shared or this is a leftover. None of them uses an `unknown` property'}
        formerClient: {type: string, description: 'For a leftover, the product whose client the applications no longer have. `expected` names the replacement'}
    ConfigOverride:
      type: object
      description: A changed property that an application which reads the item would not get
      required: [name, line, application, profiles]
      properties:
        name: {type: string, description: Name of the property}
        line: {type: integer, format: int32, description: Its line in the checked document}
        application: {type: string, description: The application}
        profiles: {type: array, description: Its profiles by name, items: {type: string}}
        byItem: {type: string, description: The item whose value wins; absent if the property's document is not active}
        byLine: {type: integer, format: int32, description: The line in that item}
    PropertyCatalog:
      type: object
      required: [properties, complete]
      properties:
        properties: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/KnownProperty'}}
        complete: {type: boolean, description: False if properties or their descriptions are left out}
    KnownProperty:
      type: object
      required: [name]
      properties:
        name: {type: string, description: Dotted and without list indexes}
        type: {type: string, description: A Java type or the type in the schema}
        defaultValue: {type: string, description: The value if it is not set}
        description: {type: string, description: What it does}
        deprecation: {$ref: '#/components/schemas/PropertyDeprecation'}
        values: {type: array, description: The values to offer; for a map those of its entries, items: {type: string}}
        map: {type: boolean, description: True if any key may follow the name}
        keys: {type: array, description: The keys to offer for a map, items: {type: string}}
    PropertyDeprecation:
      type: object
      required: [removed]
      properties:
        removed: {type: boolean, description: Whether the application no longer reads the property}
        replacement: {type: string, description: The property to use instead}
        reason: {type: string, description: Why it is deprecated}
    ConfigCheck:
      type: object
      required: [publishable, findings, hints, overrides, uncertainLines, forecasts, olderWarnings]
      properties:
        publishable: {type: boolean, description: Whether it would be accepted}
        findings: {type: array, items: {$ref: '#/components/schemas/ConfigFinding'}}
        hints: {type: array, items: {$ref: '#/components/schemas/ConfigHint'}}
        comparison: {$ref: '#/components/schemas/ConfigComparison'}
        overrides: {type: array, items: {$ref: '#/components/schemas/ConfigOverride'}}
        uncertainLines: {type: array, description: Changed lines that depend on a document which was not evaluated for every reader, items: {type: integer, format: int32}}
        forecasts: {type: array, items: {$ref: '#/components/schemas/PropertyForecast'}}
        rejections: {type: array, items: {$ref: '#/components/schemas/ClientRejection'}, description: Running clients that will reject a document; left out if none is known}
        secrets: {$ref: '#/components/schemas/SecretAdvice'}
        olderWarnings: {type: integer, format: int32, description: 'How many warnings are left out, because their lines are unchanged and had them before'}
    PlainPasswordList:
      type: object
      required: [items, complete, followsGit]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PlainPasswordItem'}}
        complete: {type: boolean, description: False if there may be more}
        followsGit: {type: boolean, description: 'Whether the namespace follows Git, where only a reference keeps a value out of the repository'}
        readers: {$ref: '#/components/schemas/ExcludedReaders'}
    PlainPasswordItem:
      type: object
      required: [name, version, properties]
      properties:
        name: {type: string}
        version: {type: integer, format: int64, description: The current version}
        properties: {type: array, items: {type: string}, description: The names of the first 20 plain passwords}
    ExcludedReaders:
      type: object
      description: The readers of the listed items who may not read secrets, apart from the caller's token and console sessions
      required: [tokens, otherTokens, applications]
      properties:
        tokens: {type: array, items: {$ref: '#/components/schemas/ExcludedToken'}, description: 'At most 100, those of applications first'}
        otherTokens: {type: integer, format: int32, description: 'How many further ones there are, including those that the caller may not list'}
        applications: {type: array, items: {type: string}, description: Those whose running clients report that they get secrets masked}
    ExcludedToken:
      type: object
      required: [id, holder, description]
      properties:
        id: {type: string}
        holder: {type: string, description: 'Its user, or its application as namespace:application'}
        description: {type: string}
    ItemVersion:
      type: object
      required: [name, version]
      properties:
        name: {type: string, description: The name of the item}
        version: {type: integer, format: int64}
    EncryptPasswordsRequest:
      type: object
      additionalProperties: false
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ItemVersion'}, description: '1 to 200, each with its current version'}
    EncryptedPasswords:
      type: object
      required: [versions, notice]
      properties:
        versions: {type: array, items: {$ref: '#/components/schemas/ItemVersion'}, description: Empty if they wait for review}
        changeSet: {type: integer, format: int64, description: The change set that waits for review}
        notice: {type: string, description: 'Why to rotate the passwords, as readable text'}
    SecretAdvice:
      type: object
      description: Advice about the passwords of a document
      required: [plainPasswords, toRotate]
      properties:
        plainPasswords: {type: array, items: {type: string}, description: 'The properties with a new password in plain text; none in a namespace that follows Git, where a marker would not protect it'}
        marked: {type: string, description: 'The document with the marker of a secret before each of them, if `mark` is set'}
        toRotate: {type: array, items: {type: string}, description: 'The properties that were published as plain text, and become a secret or a reference'}
        notice: {type: string, description: 'Why to rotate them, as readable text'}
    PropertyForecast:
      type: object
      description: The state that an application which reads the item expects for a changed property
      required: [name, application, state]
      properties:
        name: {type: string}
        application: {type: string}
        state: {$ref: '#/components/schemas/PropertyState'}
        detail: {type: string}
    ForecastRequest:
      type: object
      additionalProperties: false
      properties:
        groups: {type: array, description: 'At most 5,000 names and 250,000 characters in all', items: {$ref: '#/components/schemas/ForecastGroup'}}
        requirements: {$ref: '#/components/schemas/StartRequirements'}
    StartRequirements:
      type: object
      description: What the items of an instance must provide for it to start
      required: [items, profiles, properties]
      properties:
        items: {type: array, maxItems: 100, description: 'Those that it imports, as `namespace/item`; later ones take precedence', items: {type: string}}
        profiles: {type: array, items: {type: string}}
        properties: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/RequiredProperty'}}
    RequiredProperty:
      type: object
      required: [name, by]
      properties:
        name: {type: string, maxLength: 500}
        by: {type: string, maxLength: 500, description: 'What needs it, such as an annotation in a bean'}
        through: {type: string, maxLength: 500, description: The property of an item whose placeholder names it}
    StartReportRequestOutcome: {type: string, enum: [started, applied, failed, fallback_started, fallback_failed]}
    StartReportRequest:
      type: object
      additionalProperties: false
      properties:
        profiles: {type: array, items: {type: string}}
        build: {type: string, maxLength: 128, description: The same for all instances with the same code}
        versions: {type: object, description: 'By `namespace/item`, with 0 for an item that does not exist; at most 100', additionalProperties: {type: integer, format: int64}}
        outcome: {$ref: '#/components/schemas/StartReportRequestOutcome'}
        failure: {$ref: '#/components/schemas/StartFailure'}
        denied: {type: array, description: 'For advice: the items that the instance may not read', items: {type: string}}
    StartFailure:
      type: object
      description: The changed property because of which a start has failed
      required: [item, property, reason]
      properties:
        item: {type: string, description: As `namespace/item`}
        property: {type: string, maxLength: 500}
        reason: {type: string, maxLength: 500, description: Never the value}
    StartAdvice:
      type: object
      required: [running, started, absent]
      properties:
        running: {type: object, description: The newest other versions that an instance has run together, additionalProperties: {type: integer, format: int64}}
        started: {type: object, description: The newest versions that an instance has started with, additionalProperties: {type: integer, format: int64}}
        failure: {$ref: '#/components/schemas/StartFailure'}
        absent: {type: array, description: 'Those of the denied items that do not exist. Only the application''s own and the shared items are told', items: {type: string}}
    ForecastGroup:
      type: object
      required: [state, names]
      properties:
        state: {$ref: '#/components/schemas/PropertyState'}
        detail: {type: string, maxLength: 500, description: The reason. Never the value}
        names: {type: array, description: 'A name that ends in `.*` stands for all properties below it', items: {type: string}}
    ConfigHint:
      type: object
      description: Text that Spring applications may interpret unexpectedly, or a new password in plain text; it can be published all the same
      required: [line, column, problem, expected]
      properties:
        line: {type: integer, format: int32, description: From 1}
        column: {type: integer, format: int32, description: From 1}
        problem: {type: string, description: What is surprising}
        expected: {type: string, description: How to write it unambiguously}
    ConfigFileDocument:
      type: object
      required: [entry, item, format, content, labels]
      properties:
        entry: {type: string, description: 'The path of the file; of the first one, if several are joined'}
        item: {type: string}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        content: {type: string, description: 'The text, which has not been validated'}
        labels: {type: object, additionalProperties: {type: string}, description: 'Those to give the item when it is published, so that an export has the name of the file'}
    ConfigRead:
      type: object
      additionalProperties: false
      properties:
        method: {type: string, description: The HTTP method of the operation}
        target: {type: string, description: 'Its encoded path and query below the namespace, such as `/configs/orders?secrets=cipher`'}
        document: {$ref: '#/components/schemas/PublishRequest'}
        archive: {type: string, description: 'The body of `readConfigFiles`, in Base64'}
    ConfigReadsRequest:
      type: object
      additionalProperties: false
      properties:
        reads: {type: array, minItems: 1, maxItems: 10000, items: {$ref: '#/components/schemas/ConfigRead'}}
    ConfigReadResult:
      type: object
      properties:
        body: {type: object, description: 'What the operation returns, unless it was rejected'}
        problem: {$ref: '#/components/schemas/Problem'}
    ConfigReadResults:
      type: object
      required: [results]
      properties:
        results: {type: array, items: {$ref: '#/components/schemas/ConfigReadResult'}}
    ConfigLabelsRequest:
      type: object
      additionalProperties: false
      properties:
        items: {type: object, maxProperties: 200, additionalProperties: {type: object, additionalProperties: {type: string}}, description: The labels by the name of their item}
    ConfigFileList:
      type: object
      required: [documents, rest]
      properties:
        documents: {type: array, items: {$ref: '#/components/schemas/ConfigFileDocument'}}
        rest: {type: array, items: {$ref: '#/components/schemas/ConfigImportItem'}, description: The entries that are ignored or cannot be read}
    ConfigImportReportSource: {type: string, enum: [roster, nacos, apollo, consul, files]}
    ConfigImportReport:
      type: object
      required: [namespace, source, preview, revision, created, changed, unchanged, skipped, conflicting, malformed, ignored, items]
      properties:
        namespace: {type: string}
        source: {$ref: '#/components/schemas/ConfigImportReportSource'}
        recognizedBy: {type: string, description: 'How that is known, as readable text'}
        outerFolder: {type: string, description: 'The top-level folder, which was left out of the names'}
        preview: {type: boolean, description: Whether nothing was done}
        revision: {type: integer, format: int64, description: Store revision of all changes; of what was looked at if there are none}
        created: {type: integer, format: int32, description: How many items are new}
        changed: {type: integer, format: int32, description: How many items get another version}
        unchanged: {type: integer, format: int32, description: How many items have this content already}
        skipped: {type: integer, format: int32, description: How many items have other content and stay}
        conflicting: {type: integer, format: int32, description: 'How many items have other content, and it was not said what to do'}
        malformed: {type: integer, format: int32, description: How many entries cannot be imported}
        ignored: {type: integer, format: int32, description: How many entries are no configuration}
        items: {type: array, items: {$ref: '#/components/schemas/ConfigImportItem'}}
        changeSet: {type: integer, format: int64, description: 'Id of the change set that has the changes as drafts, if one was made'}
        rejections: {type: array, items: {$ref: '#/components/schemas/ClientRejection'}, description: Running clients that will reject a document; left out if none is known}
    ConfigImportItemOutcome: {type: string, enum: [created, changed, unchanged, skipped, conflict, malformed, ignored]}
    ConfigImportItem:
      type: object
      required: [entry, outcome]
      properties:
        entry: {type: string, description: 'A path of the archive, a key, or an item of another namespace'}
        name: {type: string}
        outcome: {$ref: '#/components/schemas/ConfigImportItemOutcome'}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        encoding: {type: string, description: What its bytes were read as}
        takenFor: {type: string, description: 'What it was taken for, or why it is ignored, as readable text'}
        version: {type: integer, format: int64, description: The version that is current then}
        problem: {type: string, description: Why it is malformed}
        expected: {type: string, description: What would be accepted instead}
        line: {type: integer, format: int32, description: From 1}
        column: {type: integer, format: int32, description: From 1}
        before: {type: string, description: 'In a preview, the current document with secrets masked; empty for a new item. Absent if the item does not differ, or beyond 512 KiB of documents'}
        after: {type: string, description: 'The imported document with secrets masked, and `(new)` after one that is replaced; absent likewise'}
    ConfigImportRunPhase: {type: string, enum: [reading, storing, done, failed]}
    ConfigImportRun:
      type: object
      required: [id, phase, done, total, updatedAt]
      properties:
        id: {type: string}
        phase: {$ref: '#/components/schemas/ConfigImportRunPhase'}
        done: {type: integer, format: int32, description: How much of the phase is done}
        total: {type: integer, format: int32, description: How much there is to do in the phase; 0 if that is not known}
        updatedAt: {type: string, format: date-time}
        problem: {type: string, description: Why it has failed}
    ConfigCopyRequestConflict: {type: string, enum: [fail, skip, new_version, overwrite]}
    ConfigCopyRequest:
      type: object
      additionalProperties: false
      properties:
        from: {type: string, description: The namespace to copy; required}
        conflict: {$ref: '#/components/schemas/ConfigCopyRequestConflict'}
        preview: {type: boolean, default: false, description: Whether to only preview the changes}
        comment: {type: string, maxLength: 500}
        changeSet: {type: string, maxLength: 200, description: 'Title of a change set to make instead of publishing, as for an import'}
    ItemPropertyChange: {type: string, enum: [added, changed, commented, deleted]}
    ItemProperty:
      type: object
      required: [document, name, line]
      properties:
        document: {type: integer, format: int32, description: 'The number of its document, from 0'}
        name: {type: string}
        value: {type: string, description: 'Absent if it was deleted; `{cipher}***` for a secret'}
        comment: {type: string, description: The comment above it and at the end of its line; absent if it cannot have one}
        line: {type: integer, format: int32}
        change: {$ref: '#/components/schemas/ItemPropertyChange'}
        previousValue: {type: string, description: 'Its value in the base version, if that is another'}
    ItemProperties:
      type: object
      required: [version, currentVersion, format, conditions, total, matching, offset, properties, changeCount, changes]
      properties:
        version: {type: integer, format: int64, description: The base version}
        currentVersion: {type: integer, format: int64, description: 0 if the item is deleted}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        conditions: {type: array, items: {type: string}, description: 'For each document its activation condition, or an empty string'}
        total: {type: integer, format: int32}
        matching: {type: integer, format: int32, description: How many properties match the filter}
        offset: {type: integer, format: int32}
        properties: {type: array, items: {$ref: '#/components/schemas/ItemProperty'}}
        changeCount: {type: integer, format: int32, description: How many properties differ from the base version}
        changes: {type: array, items: {$ref: '#/components/schemas/ItemProperty'}, description: 'The first 100 of these, whatever the filter'}
        content: {type: string, description: The edited text; only in the response to edits}
    PropertyEditRequestAction: {type: string, enum: [set, add, delete, comment]}
    PropertyEditRequest:
      type: object
      additionalProperties: false
      properties:
        action: {$ref: '#/components/schemas/PropertyEditRequestAction'}
        document: {type: integer, format: int32, description: 'From 0; the number after the last document starts a new one. By default the one in which the property wins, among those without activation conditions, or else the first of these'}
        name: {type: string, maxLength: 1000, description: 'Required. `delete` also takes the name of a whole list or mapping'}
        value: {type: string, description: 'The value, or a comment of at most 4,000 characters; required except for `delete`'}
    PropertyEditsRequest:
      type: object
      additionalProperties: false
      properties:
        format: {$ref: '#/components/schemas/ConfigFormat'}
        content: {type: string, description: 'The text to edit, such as an earlier result; by default that of the base version. With it, the item need not exist'}
        edits: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/PropertyEditRequest'}}
    TextEditRequest:
      type: object
      additionalProperties: false
      description: Needs `format`, `content` and exactly one of `replace`, `merge` and `flags`
      properties:
        format: {$ref: '#/components/schemas/ConfigFormat'}
        content: {type: string}
        replace: {$ref: '#/components/schemas/TextEditReplace'}
        merge: {$ref: '#/components/schemas/TextEditMerge'}
        flags: {$ref: '#/components/schemas/TextEditFlags'}
    ReplacementRequest:
      type: object
      additionalProperties: false
      description: Needs `replace`
      properties:
        replace: {$ref: '#/components/schemas/TextEditReplace'}
        after: {type: string, description: The `next` of the response before}
        versions:
          type: object
          additionalProperties: {type: integer, format: int64}
          description: The only items to take, each with its version. The request fails if the value cannot be replaced in one.
    ReplacementPreview:
      type: object
      required: [items, similar, rejected, complete, rejections]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/ReplacedItem'}}
        similar: {type: integer, format: int32, description: 'How many more have the value in another case, within a longer word, or outside values'}
        rejected: {type: array, items: {type: string}, description: The items in which it cannot be replaced}
        next: {type: string, description: The item to go on behind; absent if all were looked at}
        complete: {type: boolean, description: False if the search was given up before its end}
        rejections: {type: array, items: {$ref: '#/components/schemas/ClientRejection'}}
    ReplacedItem:
      type: object
      required: [name, version, format, edited, mayNeedRestart]
      properties:
        name: {type: string}
        version: {type: integer, format: int64, description: The version that was edited}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        edited: {$ref: '#/components/schemas/EditedText'}
        mayNeedRestart: {type: boolean, description: False if no client reports or expects that a property needs a restart. A check names them.}
    EditedText:
      type: object
      required: [content, conflicts, replaced, places]
      properties:
        content: {type: string}
        conflicts: {type: integer, format: int32, description: At how many places a merge has left both texts between marker lines}
        replaced: {type: integer, format: int32, description: How often a value was replaced}
        places:
          type: array
          maxItems: 10
          description: The first of these places, with the text to their left and right
          items: {$ref: '#/components/schemas/EditedPlace'}
    TextEditReplace:
      type: object
      additionalProperties: false
      description: Replaces a text within values, but not within keys, comments or secrets. Case matters.
      properties:
        value: {type: string, minLength: 1, maxLength: 200, description: Required}
        with: {type: string, maxLength: 200, description: Required}
        inside: {type: boolean, default: false, description: Also within a longer word or number}
    TextEditMerge:
      type: object
      additionalProperties: false
      description: |
        Adds the changes from `base` to `theirs`. Where an edit would be lost, overridden or duplicated, the result has both texts between the
        lines `<<<<<<< yours`, `======= theirs` and `>>>>>>> end`. If a text has a syntax error, only lines are compared.
      properties: {base: {type: string, description: Required}, theirs: {type: string, description: Required}}
    TextEditFlags:
      type: object
      additionalProperties: false
      description: Sets or removes a field of a flag set. A list of flags is addressed by their keys too.
      properties:
        path: {type: array, minItems: 1, maxItems: 3, items: {type: string}, description: 'Required. Such as `flags`, the key of a flag, and `state`'}
        json: {type: string, description: 'The value as JSON; without it, the field is removed'}
    EditedPlace:
      type: object
      required: [line, left, right]
      properties: {line: {type: integer, format: int32}, left: {type: string}, right: {type: string}}
    PropertyVersion:
      type: object
      required: [version]
      description: '`change` is absent if the version before is no longer kept or cannot be read'
      properties:
        version: {$ref: '#/components/schemas/ConfigVersion'}
        change: {$ref: '#/components/schemas/ItemPropertyChange'}
        value: {type: string, description: Absent if the property was deleted}
        previousValue: {type: string}
    PropertyHistory:
      type: object
      required: [versions]
      properties:
        versions: {type: array, items: {$ref: '#/components/schemas/PropertyVersion'}}
        nextBefore: {type: integer, format: int64, description: Absent if there are no older versions}
    PublishRulesRequest:
      type: object
      additionalProperties: false
      properties:
        reviewRequired: {type: boolean, description: Whether changes are only published from an approved change set; required}
        approvals: {type: integer, format: int32, minimum: 1, maximum: 5, default: 1, description: How many a review needs}
        ownApproval: {type: boolean, default: false, description: Whether the authors of a change set may approve it}
    PublishRules:
      type: object
      required: [reviewRequired, approvals, ownApproval, number]
      properties:
        reviewRequired: {type: boolean}
        approvals: {type: integer, format: int32}
        ownApproval: {type: boolean}
        number: {type: integer, format: int64, description: Incremented each time rules are set}

    GitSourceRequest:
      type: object
      description: A secret that is left out stays, and an empty one is dropped. Another URL drops password and key
      additionalProperties: false
      properties:
        url: {type: string, description: '`https://host/path`, `ssh://user@host/path` or `user@host:path`; needed'}
        branch: {type: string, description: 'By default `main`'}
        folder: {type: string, description: 'What is taken as the top, by default that of the repository'}
        searchPaths: {type: array, items: {type: string}, description: 'As Config server''s `search-paths`'}
        pollInterval: {type: string, format: duration, description: '5 seconds to 1 day, by default 1 minute'}
        edits: {$ref: '#/components/schemas/GitEdits'}
        username: {type: string, description: 'For HTTPS'}
        password: {type: string}
        privateKey: {type: string, description: 'The deploy key for SSH, without a passphrase; the server makes one if there is none'}
        hostKeys: {type: array, items: {type: string}, description: 'Fingerprints or lines of `known_hosts`, for SSH'}
        webhookSecret: {type: string, description: '16 characters or more; without one the webhook takes no call'}
        include: {type: array, items: {type: string}, description: 'Patterns of the files to read, empty for all'}
        exclude: {type: array, items: {type: string}, description: 'Patterns of the files to leave out'}
        allOrNothing: {type: boolean, description: 'Whether any broken file rejects its whole commit. If left out it stays, and is false for a new source'}
        tagsAndCommits: {type: boolean, description: 'Whether Config clients may name any tag or commit as their label'}
    GitStatus:
      type: object
      required: [url, branch, folder, searchPaths, pollInterval, edits, username, hasPassword, hostKeys, hasWebhook, number, files, notes, pending, include, exclude, allOrNothing, tagsAndCommits]
      properties:
        url: {type: string, description: 'Of the repository'}
        branch: {type: string}
        folder: {type: string, description: 'What is taken as the top, empty for that of the repository'}
        searchPaths: {type: array, items: {type: string}, description: 'As Config server''s `search-paths`'}
        pollInterval: {type: string, format: duration, description: 'From one fetch to the next when no webhook calls'}
        edits: {$ref: '#/components/schemas/GitEdits'}
        username: {type: string, description: 'For HTTPS, possibly empty'}
        hasPassword: {type: boolean, description: 'Whether a password or token is stored'}
        publicKey: {type: string, description: 'Of the deploy key, absent without SSH'}
        hostKeys: {type: array, items: {type: string}, description: 'Fingerprints of the keys that the host may show'}
        hasWebhook: {type: boolean, description: 'Whether the webhook has a secret'}
        number: {type: integer, format: int64, description: 'Incremented each time all this is set; what `If-Match` names'}
        commit: {$ref: '#/components/schemas/GitCommit'}
        publishedAt: {type: string, format: date-time, description: 'When that was published'}
        files: {type: integer, format: int64, description: 'How many of its files are items'}
        notes: {type: array, items: {$ref: '#/components/schemas/GitRemark'}, description: 'The first 100 warnings about files'}
        fetchedAt: {type: string, format: date-time, description: 'When the last fetch ended, absent before the first'}
        pending: {type: boolean, description: 'Whether a fetch was asked for since then'}
        failure: {$ref: '#/components/schemas/GitFailure'}
        include: {type: array, items: {type: string}, description: 'Patterns of the files to read, empty for all'}
        exclude: {type: array, items: {type: string}, description: 'Patterns of the files to leave out'}
        allOrNothing: {type: boolean, description: 'Whether any broken file rejects its whole commit'}
        tagsAndCommits: {type: boolean, description: 'Whether Config clients may name any tag or commit as their label'}
        overrides: {type: array, items: {$ref: '#/components/schemas/GitOverride'}, description: Flags that are disabled although the repository enables them; left out if there are none}
        rollouts: {type: array, items: {$ref: '#/components/schemas/GitRollout'}, description: Changes that the default plan has not put into effect for all clients; left out if there are none}
    GitCheck:
      type: object
      required: [items, documents, deleted, notes]
      properties:
        items: {type: object, additionalProperties: {type: string}, description: 'The item of each file, by path; empty if nothing would be published'}
        documents: {type: array, items: {$ref: '#/components/schemas/ConfigFileDocument'}, description: The new texts of the items that it changes}
        deleted: {type: array, items: {type: string}, description: The items that it deletes without a confirmation}
        notes: {type: array, items: {$ref: '#/components/schemas/GitRemark'}, description: The first 100 warnings about files}
        failure: {$ref: '#/components/schemas/GitFailure', description: Why it would not be published completely}
    GitOutcome:
      type: object
      required: [inBranch, undone, versions]
      properties:
        inBranch: {type: boolean, description: Whether it is among the latest commits of the branch}
        failure: {$ref: '#/components/schemas/GitFailure', description: Why it is not published completely}
        undone: {type: array, items: {type: string}, description: 'The files that it changed, and that a later commit has changed back'}
        versions: {type: array, items: {$ref: '#/components/schemas/GitItemVersion'}, description: The latest versions of the items that it changed}
    GitItemVersion:
      type: object
      required: [item, version, action]
      properties:
        item: {type: string}
        version: {type: integer, format: int64}
        action: {$ref: '#/components/schemas/Action'}
    GitProposal:
      type: object
      required: [url, base, files, neededSecrets]
      properties:
        url: {type: string}
        base: {type: string, description: The branch that the namespace follows}
        commit: {$ref: '#/components/schemas/GitCommit', description: That of the new branch}
        files: {type: array, items: {$ref: '#/components/schemas/GitFile'}}
        neededSecrets: {type: array, items: {type: string}, description: 'For a person: the secrets that the target still lacks'}
    GitFile:
      type: object
      required: [path]
      properties:
        path: {type: string, description: From the top of the repository}
        replaces: {type: string, description: 'The id of its blob in the branch; absent if it is new'}
        content: {type: string, description: 'Its new bytes in Base64; absent if it is deleted'}
    GitRollout:
      type: object
      required: [item, version, running]
      properties:
        item: {type: string}
        version: {type: integer, format: int64, description: The version of its gray release}
        running: {type: boolean, description: False if that was rolled back or aborted}
    GitCommit:
      type: object
      required: [id, author, subject]
      properties:
        id: {type: string, description: '40 hexadecimal digits'}
        author: {type: string, description: 'The name that the commit gives; it is not verified'}
        subject: {type: string, description: 'The first line of its message'}
    GitRemark:
      type: object
      required: [file, text]
      properties:
        file: {type: string, description: 'Its path below the folder; for an unconfirmed commit, the name of an item'}
        line: {type: integer, format: int32, description: 'From 1, absent if it is about the whole file'}
        column: {type: integer, format: int32}
        text: {type: string, description: 'For a person'}
    GitFailure:
      type: object
      required: [cause, reason, faults]
      properties:
        cause: {$ref: '#/components/schemas/GitFailureCause'}
        commit: {$ref: '#/components/schemas/GitCommit'}
        reason: {type: string, description: 'For a person'}
        faults: {type: array, items: {$ref: '#/components/schemas/GitRemark'}, description: 'The first 100 files or items that it is about'}
    GitEdits: {type: string, enum: [refuse, commit]}
    GitFailureCause: {type: string, enum: [unreachable, refused, unconfirmed]}

    StoreConnection:
      type: object
      properties:
        type: {$ref: '#/components/schemas/StoreConnectionType'}
        address: {type: string, description: 'Required for Vault; by default the endpoint of the region for AWS'}
        ca: {type: string, description: 'The certificates to trust, in PEM'}
        auth: {$ref: '#/components/schemas/StoreConnectionAuth'}
        authMount: {type: string, description: 'By default the name of the auth method'}
        role: {type: string, description: 'The role id, the role for Kubernetes, or the id of the access key'}
        vaultNamespace: {type: string}
        mount: {type: string, description: 'By default `secret` or `database`'}
        region: {type: string, description: Required for AWS}
        prefix: {type: string, description: 'Put before the path of each reference. For AWS, it may be the beginning of an ARN'}
    StoreConnectionType: {type: string, enum: [vault_kv, vault_database, aws_secrets_manager]}
    StoreConnectionAuth: {type: string, enum: [token, approle, kubernetes, access_key, aws_environment]}
    StoreAccess:
      type: object
      required: [items, paths]
      properties:
        items: {type: array, items: {type: string}, description: 'Names of items, which may end in `*`'}
        paths: {type: array, items: {type: string}, description: 'The paths that they may refer to, which may end in `*`'}
    SecretStoreRequest:
      type: object
      additionalProperties: false
      properties:
        connection: {$ref: '#/components/schemas/StoreConnection'}
        credential: {type: string, description: 'The token, secret id or secret access key; stays if left out, unless address or sign-in change'}
        access: {type: array, items: {$ref: '#/components/schemas/StoreAccess'}}
        pollInterval: {type: string, format: duration, description: '1 second to 1 day; 30 seconds by default'}
    SecretStore:
      type: object
      required: [name, number, connection, access, pollInterval, secrets]
      properties:
        name: {type: string}
        number: {type: integer, format: int64, description: 'For `If-Match`'}
        connection: {$ref: '#/components/schemas/StoreConnection'}
        access: {type: array, items: {$ref: '#/components/schemas/StoreAccess'}}
        pollInterval: {type: string, format: duration}
        secrets: {type: integer, format: int32, description: How many of its secrets items refer to}
        failure: {$ref: '#/components/schemas/StoreFailure'}
        credentialExpiresAt: {type: string, format: date-time, description: 'When its credential stops working. Absent if it does not, or if that is not known'}
    SecretStorePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/SecretStore'}}
        nextCursor: {type: string}
    StoreFailure:
      type: object
      required: [cause, message, since]
      properties:
        cause: {$ref: '#/components/schemas/StoreFailureCause'}
        message: {type: string}
        since: {type: string, format: date-time}
    StoreFailureCause:
      {type: string, enum: [unreachable, sealed, timeout, unauthenticated, denied, not_found, too_large, invalid, not_allowed, no_master_key]}
    NamedSecret:
      type: object
      required: [path, number, fields, hasPrevious, sharedWith, items, changedAt, changedBy]
      properties:
        path: {type: string, description: 'Its application and name, such as `orders/db`'}
        number: {type: integer, format: int64, description: Counts its changes}
        fields: {type: array, items: {type: string}, description: Empty if it is deleted}
        hasPrevious: {type: boolean, description: Whether there is a previous value to put back}
        sharedWith: {type: array, items: {type: string}, description: Patterns of other items that may refer to it}
        items: {type: array, items: {type: string}, description: Those that refer to it}
        changedAt: {type: string, format: date-time}
        changedBy: {type: string}
    NamedSecretPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/NamedSecret'}}
        nextCursor: {type: string}
    SecretChangeAction: {type: string, enum: [set, revert, delete]}
    SecretChangeRequest:
      type: object
      additionalProperties: false
      properties:
        path: {type: string, description: 'Its application and name, such as `orders/db`; required. Add `#field` to delete one field'}
        action: {$ref: '#/components/schemas/SecretChangeAction'}
        fields: {type: object, additionalProperties: {type: string}, description: The values to set; other fields stay}
        sharedWith: {type: array, items: {type: string}, description: 'Replaces the other items that may refer to it: names, or their beginning and `*`'}
        expectedNumber: {type: integer, format: int64, description: 'The number that the secret must have, 0 for a new one'}
        comment: {type: string}
        emergency: {type: string, description: Why it cannot wait for review}
    SecretChanged:
      type: object
      required: [path, number, addedFields, items]
      properties:
        path: {type: string}
        number: {type: integer, format: int64}
        addedFields: {type: array, items: {type: string}, description: Those that it did not have before}
        items: {type: array, items: {type: string}, description: The items whose clients get a new value}
        changeSet: {type: integer, format: int64, description: The one that waits for review}
    SecretMoveRequest:
      type: object
      additionalProperties: false
      properties:
        item: {type: string, description: Required}
        property: {type: string, description: Required}
        line: {type: integer, format: int32, description: Needed if several documents of the item have the property}
        reference: {type: string, description: 'Such as `orders/db#password`; by default named after the application and the property'}
        comment: {type: string}
    SecretMoved:
      type: object
      required: [reference]
      properties:
        reference: {type: string}
        version: {type: integer, format: int64, description: The item's new version}
        changeSet: {type: integer, format: int64, description: The one that waits for review}
    ProposedSecret:
      type: object
      description: What a change set does to a secret, in place of drafts
      required: [path, action, baseNumber, fields]
      properties:
        path: {type: string}
        action: {$ref: '#/components/schemas/SecretChangeAction'}
        baseNumber: {type: integer, format: int64, description: It can be published only while the secret has this number}
        fields: {type: array, items: {type: string}, description: Those that get a value or are deleted}
        sharedWith: {type: array, items: {type: string}}
    ReferenceStatus:
      type: object
      required: [item, reference, store, state, revision]
      properties:
        item: {type: string}
        reference: {type: string}
        store: {type: string}
        state: {$ref: '#/components/schemas/ReferenceStatusState'}
        changedAt: {type: string, format: date-time, description: When Roster first read the present value}
        revision: {type: integer, format: int64, description: An item with at least this revision has the present value}
        failure: {$ref: '#/components/schemas/StoreFailure'}
    ReferenceStatusState: {type: string, enum: [current, stale, unresolved]}
    ReferenceStatusPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ReferenceStatus'}}
        nextCursor: {type: string}

    ChangeSetRequest:
      type: object
      additionalProperties: false
      properties:
        title: {type: string, minLength: 1, maxLength: 200, description: What it is about; required}
        description: {type: string, maxLength: 4000}
        changes: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/ConfigChangeRequest'}, description: 'Its first drafts; if one is rejected, nothing is created'}
    ChangeSetStatus: {type: string, enum: [open, in_review, approved, rejected, scheduled, published, abandoned]}
    ChangeSetSummary:
      type: object
      required: [namespace, id, number, title, status, author, updatedAt, drafts]
      properties:
        namespace: {type: string}
        id: {type: integer, format: int64}
        number: {type: integer, format: int64, description: Incremented with each change of the change set; its entity tag}
        title: {type: string}
        status: {$ref: '#/components/schemas/ChangeSetStatus'}
        author: {type: string}
        updatedAt: {type: string, format: date-time}
        drafts: {type: integer, format: int32, description: How many items are to be changed}
        publishAt: {type: string, format: date-time}
        items: {type: array, items: {type: string}, description: 'Names of the items that it is to change or has changed'}
        approvals: {type: integer, format: int32, description: 'How many reviewers agree'}
        failure: {type: string, description: 'Why it was not published at its time, absent if that did not happen since it was changed'}
        actions: {type: array, items: {type: string}, description: 'As in a change set; only in the list of change sets'}
    ChangeSetSummaryPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ChangeSetSummary'}}
        nextCursor: {type: string}
    ChangeSet:
      type: object
      required: [namespace, id, number, title, status, author, createdAt, updatedBy, updatedAt, drafts, verdicts, published]
      properties:
        namespace: {type: string}
        id: {type: integer, format: int64}
        number: {type: integer, format: int64, description: Incremented with each change of the change set; its entity tag}
        title: {type: string}
        description: {type: string}
        status: {$ref: '#/components/schemas/ChangeSetStatus'}
        author: {type: string}
        createdAt: {type: string, format: date-time}
        updatedBy: {type: string}
        updatedAt: {type: string, format: date-time}
        drafts: {type: array, items: {$ref: '#/components/schemas/ChangeSetDraft'}}
        verdicts: {type: array, items: {$ref: '#/components/schemas/ChangeSetVerdict'}}
        publishAt: {type: string, format: date-time, description: 'When it is published by itself; in review, only if it is approved before'}
        scheduledBy: {type: string, description: In whose name}
        failure: {type: string, description: 'Why it could not be published when it was due; while it has a `publishAt`, why it will not be'}
        published: {type: array, items: {$ref: '#/components/schemas/PublishedDraft'}}
        history: {type: array, items: {$ref: '#/components/schemas/HistoryEntry'}, description: 'What was decided about it, oldest first; only when a single one is read'}
        secret: {$ref: '#/components/schemas/ProposedSecret'}
        actions:
          type: array
          items: {type: string}
          description: >-
            What the caller may do with it now; only when it is read. The actions of `actOnChangeSet`, `save_draft`, `remove_draft`, `start_gray_release`,
            and `publish_in_emergency` if only an emergency publishes it. A publication can still fail because of a draft
        gray: {type: boolean, description: 'True if its review was requested for a gray release. Unless it is open, only that or an emergency publishes it'}
        inEffect: {type: array, items: {type: string}, description: 'The items for which a later change has done what their draft would do; only when a single one is read'}
        commentsLeft: {type: integer, format: int32, description: 'How many more comments it takes; only when a single one is read. Decisions have no limit'}
    ChangeSetDraft:
      type: object
      required: [name, action, baseVersion, savedBy, savedAt]
      properties:
        name: {type: string}
        action: {$ref: '#/components/schemas/ChangeAction'}
        baseVersion: {type: integer, format: int64, description: 'The version that the author has seen, 0 for none'}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        content: {type: string, description: Only of a single draft that publishes a document}
        toVersion: {type: integer, format: int64}
        comment: {type: string}
        savedBy: {type: string}
        savedAt: {type: string, format: date-time}
    ChangeSetVerdict:
      type: object
      required: [reviewer, approved, at]
      properties:
        reviewer: {type: string}
        approved: {type: boolean}
        comment: {type: string}
        at: {type: string, format: date-time}
        held: {type: string, description: 'Why a pending approval does not count: `deleted`, `blocked` or `same_person`'}
    PublishedDraft:
      type: object
      required: [name, version]
      properties:
        name: {type: string}
        version: {type: integer, format: int64}
        undo: {$ref: '#/components/schemas/ConfigVersion', description: The version that has undone it; only when one change set is read}
    DraftRequest:
      type: object
      additionalProperties: false
      properties:
        action: {$ref: '#/components/schemas/ChangeAction', description: Needed}
        baseVersion: {type: integer, format: int64, minimum: 0, description: 'The version that the author has seen; 0: none may exist'}
        format: {$ref: '#/components/schemas/ConfigFormat', description: Needed to publish}
        content: {type: string, description: 'The whole document, to 1 MiB of UTF-8; needed to publish'}
        toVersion: {type: integer, format: int64, minimum: 1, description: Needed to roll back}
        comment: {type: string, maxLength: 500, description: Why}
    ChangeSetAction: {type: string, enum: [request_review, approve, reject, reopen, publish, schedule, abandon, comment]}
    ChangeSetActionRequest:
      type: object
      additionalProperties: false
      properties:
        action: {$ref: '#/components/schemas/ChangeSetAction', description: Needed}
        comment: {type: string, maxLength: 500, description: 'Why; to approve, reject or comment'}
        publishAt: {type: string, format: date-time, description: 'At most 366 days ahead; to schedule, or to request a review'}
        items: {type: array, minItems: 1, items: {type: string}, description: 'Names of the items to publish, by default all'}
        emergency: {type: string, minLength: 1, maxLength: 200, description: 'Why it cannot wait for the review that the namespace requires, in one line; to publish, for admins of the namespace'}
        gray: {type: boolean, description: 'To request a review: whether only a gray release may publish it. By default as in its last review'}

    PropertyOrigin:
      type: object
      required: [value, item, version, gray, line, column]
      properties:
        value: {type: string}
        item: {type: string}
        version: {type: integer, format: int64}
        gray: {type: boolean, description: 'Whether the version is one of a gray release, which has its number'}
        line: {type: integer, format: int32, minimum: 1}
        column: {type: integer, format: int32, minimum: 1}
    EffectiveProperty:
      type: object
      required: [name, chosen, overridden, open, otherNames]
      properties:
        name: {type: string}
        chosen: {$ref: '#/components/schemas/PropertyOrigin', description: The value that wins}
        overridden: {type: array, items: {$ref: '#/components/schemas/PropertyOrigin'}, description: 'What it wins over, the nearest first'}
        open: {type: array, items: {type: string}, description: Placeholders that the value leads to and only the application can resolve}
        otherNames: {type: array, items: {type: string}, description: The other spellings of its name that the overridden values have}
    EffectiveItem:
      type: object
      required: [name, gray]
      properties:
        name: {type: string}
        version: {type: integer, format: int64, description: Absent if there is no such item}
        gray: {type: boolean, description: 'Whether a gray release gives that version to the instance; otherwise it is the current one'}
    EffectiveConfig:
      type: object
      required: [namespace, application, profiles, revision, items, properties, complete, springBoot, otherSpringBoot, documents]
      properties:
        namespace: {type: string}
        application: {type: string}
        profiles: {type: array, items: {type: string}}
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/EffectiveItem'}, description: Later ones win}
        properties: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/EffectiveProperty'}}
        complete: {type: boolean, description: Whether these are all properties}
        springBoot: {type: string, description: 'Version of Spring Boot by whose rules this was decided, that of the server'}
        otherSpringBoot: {type: array, maxItems: 20, items: {type: string}, description: 'Other versions, but for patches, that registered instances of the application have: their rules may differ'}
        documents: {type: array, items: {$ref: '#/components/schemas/EffectiveDocument'}, description: 'Those that do not count, or that only the application can decide on'}
        running: {$ref: '#/components/schemas/RunningValues'}
    RunningValues:
      type: object
      required: [instances, values, complete]
      properties:
        instances: {type: integer, format: int32, description: How many report on the configuration}
        values: {type: array, items: {$ref: '#/components/schemas/InstanceValue'}, description: 'Where they differ from it, by property'}
        complete: {type: boolean, description: 'Whether all instances, and all that they have to report, are covered'}
    InstanceValue:
      type: object
      required: [property, instances, state]
      properties:
        property: {type: string}
        instances: {type: array, items: {type: string}, description: Their ids}
        state: {$ref: '#/components/schemas/PropertyState', description: '`in_effect` if they have other versions or profiles; otherwise what they report'}
        value: {$ref: '#/components/schemas/PropertyOrigin', description: 'What their items give them; with `needs_restart`, the value before the last change. Absent if there is none, or if it is overridden'}
        detail: {type: string, description: The reason}
    EffectiveDocument:
      type: object
      required: [item, version, number, line, column, active, open]
      properties:
        item: {type: string}
        version: {type: integer, format: int64}
        number: {type: integer, format: int32, description: 'Which document of the item, from 1'}
        line: {type: integer, format: int32, description: 'Where its condition is, or what is wrong with it'}
        column: {type: integer, format: int32, description: From 1}
        active: {type: boolean, description: 'Whether it counts here, as for an application whose environment has nothing else'}
        open: {type: array, items: {type: string}, description: 'What only the application knows and this depends on'}
        problem: {type: string, description: Why the application does not start with it; absent if it does}
        expected: {type: string, description: What would be right there}
    ConfigDifference:
      type: object
      required: [name]
      properties:
        name: {type: string}
        from: {$ref: '#/components/schemas/PropertyOrigin'}
        to: {$ref: '#/components/schemas/PropertyOrigin'}
    ConfigComparison:
      type: object
      required: [revision, differences, same, complete]
      properties:
        revision: {type: integer, format: int64}
        differences: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/ConfigDifference'}}
        same: {type: integer, format: int32, description: How many properties are the same in both}
        complete: {type: boolean}
    PromotionObstacle: {type: string, enum: [environment_specific, secret, read_only, unsupported]}
    PropertyMark:
      type: object
      required: [namespace, item, name]
      properties:
        namespace: {type: string}
        item: {type: string}
        name: {type: string, description: A property or a prefix of properties}
    PromotableProperty:
      type: object
      required: [name, items, marks]
      properties:
        name: {type: string}
        from: {$ref: '#/components/schemas/PropertyOrigin'}
        to: {$ref: '#/components/schemas/PropertyOrigin'}
        items: {type: array, items: {type: string}, description: The target's items that promoting it changes}
        obstacle: {$ref: '#/components/schemas/PromotionObstacle'}
        marks: {type: array, items: {$ref: '#/components/schemas/PropertyMark'}}
        selectable: {type: boolean, description: 'Whether the caller can promote it by naming it, which may also hold for the obstacle secret'}
        targetName: {type: string, description: 'How the target spells it, if otherwise. Promoting it gives it the spelling of the source'}
    PromotableItem:
      type: object
      required: [name]
      properties:
        name: {type: string}
        fromVersion: {type: integer, format: int64, description: Absent if promoting deletes the item}
        toVersion: {type: integer, format: int64, description: Absent if promoting creates the item}
        obstacle: {$ref: '#/components/schemas/PromotionObstacle'}
        problem: {type: string, description: Details of the obstacles unsupported and secret}
        properties: {type: array, items: {$ref: '#/components/schemas/PromotedProperty'}, description: 'With `byProperty`, those that differ, if both sides can be read. `before` is the value in the target'}
    PromotionComparison:
      type: object
      required: [revision, properties, same, items, complete]
      properties:
        revision: {type: integer, format: int64}
        properties: {type: array, maxItems: 20000, items: {$ref: '#/components/schemas/PromotableProperty'}}
        same: {type: integer, format: int32, description: How many properties are the same on both sides}
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/PromotableItem'}}
        complete: {type: boolean}
    PromotionRequest:
      type: object
      additionalProperties: false
      properties:
        from: {type: string, description: The source namespace; required}
        application: {type: string, description: Required for single properties}
        fromProfiles: {type: array, maxItems: 20, items: {type: string}}
        toProfiles: {type: array, maxItems: 20, items: {type: string}, description: By default those of the source}
        revision: {type: integer, format: int64, description: Of the comparison or preview that the caller saw; required except for a preview}
        properties: {type: array, maxItems: 1000, items: {type: string}}
        items: {type: array, maxItems: 200, items: {type: string}}
        title: {type: string, maxLength: 200}
        description: {type: string, maxLength: 4000}
        preview: {type: boolean, default: false, description: Whether only to return the drafts}
        enableFlags: {type: boolean, default: false, description: Whether flags that are disabled in the target may be enabled}
        includeSecrets: {type: boolean, default: false, description: 'Whether whole items also replace, add and remove secrets and the logins beside them'}
        branch: {type: string, description: 'If this namespace follows Git: a new branch to push the change to, instead of a change set'}
        files: {type: boolean, default: false, description: 'If this namespace follows Git: whether to return the changed files, instead of a change set'}
    PromotedProperty:
      type: object
      required: [name]
      properties:
        name: {type: string}
        before: {type: string}
        after: {type: string}
        kept: {$ref: '#/components/schemas/PromotionObstacle'}
    PromotionDraft:
      type: object
      required: [item, properties, complete]
      properties:
        item: {type: string}
        baseVersion: {type: integer, format: int64, description: Absent if the item is created}
        before: {type: string}
        after: {type: string, description: 'Absent if the item is deleted. `(new)` follows the mask of a secret that is replaced'}
        properties: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/PromotedProperty'}}
        complete: {type: boolean}
    PromotionResult:
      type: object
      required: [revision, drafts]
      properties:
        revision: {type: integer, format: int64}
        changeSet: {$ref: '#/components/schemas/ChangeSet'}
        drafts: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/PromotionDraft'}}
        rejections: {type: array, items: {$ref: '#/components/schemas/ClientRejection'}, description: Running clients that will reject a document; left out if none is known}
        git: {$ref: '#/components/schemas/GitProposal'}
        deletions: {type: array, items: {$ref: '#/components/schemas/Deletion'}, description: 'Of a preview, those that need a confirmation; left out if none does'}
    EnvironmentSpecific:
      type: object
      required: [properties]
      properties:
        properties: {type: array, maxItems: 200, items: {type: string}, description: Each name also covers the properties below it}
    EnvironmentSpecificRequest:
      type: object
      additionalProperties: false
      properties:
        add: {type: array, maxItems: 200, items: {type: string, maxLength: 256}}
        remove: {type: array, maxItems: 200, items: {type: string, maxLength: 256}}
    ConfigHit:
      type: object
      required: [namespace, name, version, line, text]
      properties:
        namespace: {type: string}
        name: {type: string}
        version: {type: integer, format: int64}
        line: {type: integer, format: int32, minimum: 1}
        text: {type: string, description: 'The line, cut to 200 characters'}
        path: {type: string, description: Only if a path was searched for}
        value: {type: string, description: Only if a path was searched for}
    ConfigHitPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ConfigHit'}}
        nextCursor: {type: string}

    BindingError:
      type: object
      required: [message]
      properties:
        property: {type: string, maxLength: 500, description: Absent if it is not about one}
        message: {type: string, minLength: 1, maxLength: 500}
    PropertyState:
      type: string
      description: |
        What a property's value does in a running application. `rejected`: it is invalid. `needs_restart`: a bean holds the old value.
        `overridden`: a source with higher precedence sets it. `unknown`: the application cannot tell. `not_used`: nothing has read it.
        `in_effect`: everything that uses the property has the value.
      enum: [rejected, needs_restart, overridden, unknown, not_used, in_effect]
    PropertyReport:
      type: object
      required: [name, state, version]
      properties:
        name: {type: string, minLength: 1, maxLength: 500}
        state: {$ref: '#/components/schemas/PropertyState'}
        detail: {type: string, maxLength: 500, description: 'The bean that holds the old value, the source that overrides it, or another reason. Never the value'}
        version: {type: integer, format: int64, minimum: 0, description: 'The version that changed it last, 0 if it has not changed since the application started'}
    ClientState:
      type: string
      description: |
        The most urgent state among an item's properties in one client. `rejected`: it reports errors. `loaded`: it does not report on
        properties. `in_effect`: it started with the version, or all changes since its start are in effect.
      enum: [rejected, needs_restart, overridden, unknown, loaded, not_used, in_effect]
    ClientStates:
      type: object
      description: How many clients are in each state. Each client that uses the version without errors counts once.
      required: [needsRestart, overridden, unknown, loaded, notUsed, inEffect]
      properties:
        needsRestart: {type: integer, format: int32}
        overridden: {type: integer, format: int32}
        unknown: {type: integer, format: int32}
        loaded: {type: integer, format: int32}
        notUsed: {type: integer, format: int32}
        inEffect: {type: integer, format: int32}
    ItemDeliveryRequest:
      type: object
      additionalProperties: false
      properties:
        name: {type: string, description: Name of the item; required}
        fetchedVersion: {type: integer, format: int64, minimum: 0, default: 0, description: The version that it has fetched last}
        appliedVersion: {type: integer, format: int64, minimum: 0, default: 0, description: The version that it uses}
        errors: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/BindingError'}}
        properties:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/PropertyReport'}
          description: |
            The properties that have changed since the application started, and those that are overridden, each once. Of more than 100,
            send the most urgent. Absent if the application does not report on properties.
        appliedRevision: {type: integer, format: int64, minimum: 0, description: 'The `revision` of the item as it was applied, which a rotation raises'}
    DeliveryReportRequest:
      type: object
      additionalProperties: false
      properties:
        application: {type: string, minLength: 1, maxLength: 128}
        healthy: {type: boolean, default: true, description: 'Whether the application is healthy, as far as it knows'}
        items: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/ItemDeliveryRequest'}, description: Needed}
        service: {type: string, maxLength: 128, description: The service that it is registered as in this namespace. Ignored unless the caller may register it}
        instance: {type: string, maxLength: 128, description: Its id in the registry}
    AdoptedVersion:
      type: object
      required: [version, clients, fetched, failed, unhealthy]
      properties:
        version: {type: integer, format: int64, description: 0 for none}
        clients: {type: integer, format: int32, description: How many use it}
        fetched: {type: integer, format: int32, description: Of how many it is the version that they have fetched last}
        failed: {type: integer, format: int32, description: How many of these report errors}
        unhealthy: {type: integer, format: int32, description: How many of those that use it are unhealthy, by their own word or as the registry knows}
        applied: {type: integer, format: int32, description: 'Those that use it without errors, do not wait for a restart, and override no property that it changed'}
        states: {$ref: '#/components/schemas/ClientStates', description: Absent in a timeline}
    PendingClient:
      type: object
      required: [client, fetchedVersion, appliedVersion, errors, reportedAt]
      properties:
        client: {type: string}
        application: {type: string}
        fetchedVersion: {type: integer, format: int64}
        appliedVersion: {type: integer, format: int64}
        errors: {type: array, items: {$ref: '#/components/schemas/BindingError'}}
        reportedAt: {type: string, format: date-time}
        service: {type: string, description: The service that it is registered as in this namespace}
        instance: {type: string, description: Its id in the registry}
        state: {$ref: '#/components/schemas/ClientState'}
        properties:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/PropertyReport'}
          description: The most urgent first, possibly cut. Absent if the client does not report on properties
        propertyCount: {type: integer, format: int32, description: How many properties it has reported}
    ItemClient:
      type: object
      required: [client, fetchedVersion, appliedVersion, errors, reportedAt]
      properties:
        client: {type: string}
        application: {type: string}
        fetchedVersion: {type: integer, format: int64, description: 0 for none}
        appliedVersion: {type: integer, format: int64, description: 'The version that it uses, 0 for none'}
        errors: {type: array, items: {$ref: '#/components/schemas/BindingError'}}
        reportedAt: {type: string, format: date-time, description: Since when it says so}
        profiles:
          type: array
          items: {type: string}
          description: |
            Its profiles, as far as the items that it follows tell: `orders-eu` of `orders` means `eu`. Ordered by name, not as
            they are active. Only in the list of the clients of an item.
        service: {type: string, description: The service that it is registered as in this namespace}
        instance: {type: string, description: Its id in the registry}
        state: {$ref: '#/components/schemas/ClientState'}
        properties:
          type: array
          maxItems: 100
          items: {$ref: '#/components/schemas/PropertyReport'}
          description: The most urgent first, possibly cut. Absent if the client does not report on properties
        propertyCount: {type: integer, format: int32, description: How many properties it has reported}
        appliedRevision: {type: integer, format: int64, description: The `revision` of the item as it has applied it. Absent if not reported}
        olderSecrets:
          type: boolean
          description: |
            Whether it lacks the last rotation of a referenced secret; its `state` is then `unknown` at best. Absent if there was no
            rotation, or if it reports no revision.
    ItemProtocolClient:
      type: object
      required: [protocol, caller, address, member, reported, lastSeen]
      properties:
        protocol: {type: string}
        caller: {type: string}
        address: {type: string, description: 'The address that it declares, else that of its connection'}
        application: {type: string, description: The name that it declares}
        member: {type: string, description: The member that it called last}
        version: {type: integer, format: int64, description: 'Absent if it reports no content, or content that is not recognized'}
        reported: {type: boolean, description: 'True if it has named this content as its own; false if the version was only sent to it'}
        lastSeen: {type: string, format: date-time}
    ItemProtocolClients:
      type: object
      required: [total, clients, complete, unheardMembers]
      properties:
        total: {type: integer, format: int32, description: How many match the filter}
        clients: {type: array, items: {$ref: '#/components/schemas/ItemProtocolClient'}, description: The oldest versions first}
        complete: {type: boolean, description: False if a member may have left some out for lack of room}
        unheardMembers: {type: array, items: {type: string}, description: 'Members that did not respond, whose clients are missing'}
    ItemClients:
      type: object
      required: [namespace, name, version, clients, named, complete]
      properties:
        namespace: {type: string}
        name: {type: string}
        version: {type: integer, format: int64}
        clients: {type: integer, format: int32, description: 'Applications that follow the item, whatever was asked for'}
        named: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/ItemClient'}}
        complete: {type: boolean, description: Whether these are all that were asked for}
    AdoptionStatus:
      type: string
      description: |
        `failed`: an application reports errors. `changing`: a gray release runs, or an application does not use the current version
        yet. `applied`: all that follow the item use it. `unused`: none follows it.
      enum: [failed, changing, applied, unused]
    AdoptionSummary:
      type: object
      required: [namespace, name, format, version, publishedAt, publishedBy, labels, status, clients, applied, failed]
      properties:
        namespace: {type: string}
        name: {type: string}
        format: {$ref: '#/components/schemas/ConfigFormat'}
        version: {type: integer, format: int64}
        comment: {type: string}
        publishedAt: {type: string, format: date-time}
        publishedBy: {type: string}
        grayVersion: {type: integer, format: int64, description: The version that a gray release has for some}
        owner: {type: string}
        labels: {type: object, additionalProperties: {type: string}}
        status: {$ref: '#/components/schemas/AdoptionStatus'}
        clients: {type: integer, format: int32, description: Applications that follow the item}
        applied: {type: integer, format: int32, description: 'Those that have applied the current version or that of the gray release'}
        failed: {type: integer, format: int32, description: Those that report errors}
        example: {$ref: '#/components/schemas/ItemClient', description: One that reports errors}
        states: {$ref: '#/components/schemas/ClientStates'}
        stateExample: {$ref: '#/components/schemas/ItemClient', description: The most urgent client without errors that reports a property that is not in effect}
    LabelCount:
      type: object
      required: [key, value, items]
      properties:
        key: {type: string}
        value: {type: string}
        items: {type: integer, format: int32, description: How many items have it}
    AdoptionOverview:
      type: object
      required: [revision, items, failed, changing, applied, unused, labels, complete]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/AdoptionSummary'}}
        failed: {type: integer, format: int32}
        changing: {type: integer, format: int32}
        applied: {type: integer, format: int32}
        unused: {type: integer, format: int32}
        labels: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/LabelCount'}}
        complete: {type: boolean, description: 'False if the namespace has more than 20,000 items: further ones are not looked at'}
    ConfigAdoption:
      type: object
      required: [namespace, name, version, clients, fetched, applied, failed, versions, pending]
      properties:
        namespace: {type: string}
        name: {type: string}
        version: {type: integer, format: int64}
        clients: {type: integer, format: int32, description: Applications that follow the item}
        fetched: {type: integer, format: int32, description: Those that have fetched the current version}
        applied: {type: integer, format: int32, description: 'Those that use it without errors, do not wait for a restart, and override no property that it changed'}
        failed: {type: integer, format: int32, description: Those that have fetched it and report errors}
        versions: {type: array, items: {$ref: '#/components/schemas/AdoptedVersion'}}
        pending: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/PendingClient'}}
        states: {$ref: '#/components/schemas/ClientStates'}

    ConfigClient:
      type: object
      description: The client; gray releases choose by it
      properties:
        instance: {type: string, minLength: 1, maxLength: 128, description: 'Id of the instance; without one it is never among a percentage'}
        address: {type: string, description: 'IP address, by default where the request comes from'}
        labels: {type: object, maxProperties: 20, additionalProperties: {type: string, maxLength: 128}}
    GrayStep:
      type: object
      description: Adds the clients named in instances, and those that match all other criteria
      properties:
        instances: {type: array, maxItems: 100, items: {type: string}}
        addresses: {type: array, maxItems: 50, items: {type: string}, description: 'IP addresses and ranges of them, such as 10.0.0.0/8'}
        labels: {type: object, maxProperties: 20, additionalProperties: {type: string, maxLength: 128}}
        percentage: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Of those that fit, by a hash of the id of the instance; by default all, or none if neither addresses nor labels are given'}
        bake: {type: string, format: duration, default: PT5M, description: 'PT5S to P30D'}
    GrayReleaseRequest:
      type: object
      additionalProperties: false
      properties:
        changeSet: {type: integer, format: int64, minimum: 1, description: 'A change set whose only draft publishes the item, instead of format, content and comment; approved where the namespace requires review'}
        format: {$ref: '#/components/schemas/ConfigFormat', description: Needed without changeSet}
        content: {type: string, description: Needed without changeSet}
        comment: {type: string, maxLength: 500}
        steps: {type: array, minItems: 1, maxItems: 20, items: {$ref: '#/components/schemas/GrayStep'}, description: Needed}
        automatic: {type: boolean, default: true}
        minClients: {type: integer, format: int32, minimum: 0, maximum: 20000, default: 0}
        maxErrorPercentage: {type: integer, format: int32, minimum: 0, maximum: 100, default: 0}
        maxUnhealthyPercentage: {type: integer, format: int32, minimum: 0, maximum: 100, default: 0}
    GrayAction: {type: string, enum: [pause, resume, advance, promote, abort]}
    GrayActionRequest:
      type: object
      additionalProperties: false
      properties:
        action: {$ref: '#/components/schemas/GrayAction', description: Needed}
        comment: {type: string, maxLength: 500}
    GrayEvent:
      type: object
      required: [at, by, kind, step, adoption]
      properties:
        at: {type: string, format: date-time}
        by: {type: string, description: 'Name of the user, or (automatic)'}
        kind: {$ref: '#/components/schemas/GrayEventKind'}
        step: {type: integer, format: int32}
        detail: {type: string}
        adoption: {$ref: '#/components/schemas/AdoptedVersion'}
    GrayEventKind: {type: string, enum: [started, advanced, paused, resumed, promoted, aborted, rolled_back]}
    GrayStatus: {type: string, enum: [running, paused, promoted, aborted, rolled_back]}
    GrayRelease:
      type: object
      required: [namespace, name, version, baseVersion, number, status, startedBy, startedAt, step, stepSince, steps, automatic, minClients, maxErrorPercentage, maxUnhealthyPercentage, adoption, timeline, needsReason]
      properties:
        namespace: {type: string}
        name: {type: string}
        version: {type: integer, format: int64, description: 'The version, which is also the name of the gray release'}
        baseVersion: {type: integer, format: int64, description: The version that all other clients have}
        number: {type: integer, format: int64}
        status: {$ref: '#/components/schemas/GrayStatus'}
        startedBy: {type: string}
        startedAt: {type: string, format: date-time}
        step: {type: integer, format: int32, description: How many steps have been made}
        stepSince: {type: string, format: date-time}
        steps: {type: array, items: {$ref: '#/components/schemas/GrayStep'}}
        automatic: {type: boolean}
        minClients: {type: integer, format: int32}
        maxErrorPercentage: {type: integer, format: int32}
        maxUnhealthyPercentage: {type: integer, format: int32}
        adoption: {$ref: '#/components/schemas/AdoptedVersion'}
        timeline: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/GrayEvent'}}
        warnings: {type: array, items: {$ref: '#/components/schemas/GrayWarning'}, description: Empty once it has ended}
        analysis: {$ref: '#/components/schemas/RolloutAnalysis'}
        together: {type: array, items: {type: string}, description: The other items whose releases advance and end with this one}
        actions: {type: array, items: {$ref: '#/components/schemas/GrayAction'}, description: What the caller may do with it now; absent in an overview}
        needsReason: {type: boolean, description: 'Whether the caller has to give a reason for these, as a user on call who is no editor'}
    GrayWarning:
      type: object
      required: [code, step, message, instances, blocking]
      properties:
        code:
          type: string
          description: |
            `unknown-instances`: a step names instances that are neither in a service that the caller may read nor among the reporting
            clients. `unconfirmed-instances`: the same, but they may report to another member. `no-client-reached`: no client reports
            that the step gave it the version. `not-tried`: clients wait for a restart, or override a property that the version changed.
            Later releases may add others.
        step: {type: integer, format: int32}
        message: {type: string}
        instances: {type: array, maxItems: 100, items: {type: string}}
        blocking: {type: boolean, description: Whether it keeps an automatic release from advancing}
    GrayReleasePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, maxItems: 21, items: {$ref: '#/components/schemas/GrayRelease'}}
        nextCursor: {type: string}

    KeyEntry:
      type: object
      required: [key, size, version, createRevision, modRevision]
      properties:
        key: {type: string, description: 'UTF-8, in which `\xNN` stands for a byte'}
        value: {type: string, description: 'The value, if it is text'}
        valueBase64: {type: string, description: 'The value, if it is not'}
        size: {type: integer, format: int32, description: 'Bytes of the whole value'}
        version: {type: integer, format: int64, description: 'How often it was written since it was created'}
        createRevision: {type: integer, format: int64}
        modRevision: {type: integer, format: int64, description: 'The revision that wrote it last'}
        lease: {type: string}
        ttl: {type: string, format: duration, description: 'What the lease was granted for, or a node of etcd v2 was given; returned where the key is read or listed'}
        flags: {type: string, description: 'The number that a client of Consul has given it, unless 0; returned like `ttl`'}
        session: {type: string, description: 'The session of Consul that has locked it; returned like `ttl`'}
    KeyDirectory:
      type: object
      required: [prefix, count, modRevision]
      properties:
        prefix: {type: string}
        count: {type: integer, format: int64, description: 'Keys at any depth'}
        modRevision: {type: integer, format: int64, description: 'The last revision that wrote one of them'}
    KeyListing:
      type: object
      required: [revision, items, directories]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/KeyEntry'}}
        directories: {type: array, items: {$ref: '#/components/schemas/KeyDirectory'}}
        count: {type: integer, format: int64, description: 'If asked for: all keys with the prefix that the caller may read, whatever the filters'}
        nextCursor: {type: string, description: 'Absent on the last page'}
    KeyTrees:
      type: object
      required: [revision, trees]
      properties:
        revision: {type: integer, format: int64}
        trees: {type: array, items: {$ref: '#/components/schemas/KeyTreeSummary'}}
    KeyTreeSummary:
      type: object
      required: [name, writable, count, leased]
      properties:
        name: {type: string}
        writable: {type: boolean, description: 'Whether this API changes it'}
        count: {type: integer, format: int64}
        leased: {type: integer, format: int64, description: 'Keys with a lease'}
    KeyChange:
      type: object
      required: [namespace, key, revision]
      properties:
        namespace: {type: string}
        key: {type: string}
        revision: {type: integer, format: int64}
        entry: {$ref: '#/components/schemas/KeyEntry', description: 'Absent if the key was deleted'}
    KeyChangePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/KeyChange'}}
        nextCursor: {type: string, description: 'Absent on the last page'}
    KeyWritten:
      type: object
      required: [key, revision, version]
      properties:
        key: {type: string}
        revision: {type: integer, format: int64}
        version: {type: integer, format: int64}
        lease: {type: string}
    KeysDeleted:
      type: object
      required: [revision, deleted]
      properties:
        revision: {type: integer, format: int64}
        deleted: {type: integer, format: int64}
    KeyLease:
      type: object
      required: [id, ttl, remaining]
      properties:
        id: {type: string}
        ttl: {type: string, format: duration}
        remaining: {type: string, format: duration}
    KeyTransactionRequest:
      type: object
      additionalProperties: false
      properties:
        when: {type: array, items: {$ref: '#/components/schemas/KeyCondition'}}
        then: {type: array, items: {$ref: '#/components/schemas/KeyOperation'}, description: 'Done if all conditions hold'}
        otherwise: {type: array, items: {$ref: '#/components/schemas/KeyOperation'}}
    KeyCondition:
      type: object
      description: 'Compares one thing. The numbers of a key that does not exist are 0, and no comparison of its value holds'
      properties:
        key: {type: string, description: 'Needed'}
        is: {$ref: '#/components/schemas/KeyRelation'}
        value: {type: string}
        valueBase64: {type: string}
        version: {type: integer, format: int64}
        createRevision: {type: integer, format: int64}
        modRevision: {type: integer, format: int64}
    KeyRelation: {type: string, enum: [equal, unequal, less, greater], default: equal}
    KeyOperation:
      type: object
      properties:
        action: {$ref: '#/components/schemas/KeyAction', description: 'Needed'}
        key: {type: string}
        prefix: {type: string, description: 'In place of `key`, to get or delete; not empty to delete'}
        value: {type: string}
        valueBase64: {type: string}
        lease: {type: string}
    KeyAction: {type: string, enum: [get, put, delete]}
    KeyTransactionResult:
      type: object
      required: [revision, succeeded, results]
      properties:
        revision: {type: integer, format: int64}
        succeeded: {type: boolean, description: 'Whether all conditions held'}
        results: {type: array, items: {$ref: '#/components/schemas/KeyOperationResult'}}
    KeyOperationResult:
      type: object
      required: [count, items]
      properties:
        count: {type: integer, format: int64, description: 'Keys that it read, put or deleted'}
        items: {type: array, items: {$ref: '#/components/schemas/KeyEntry'}, description: 'Keys that it read'}
    KeyTarget:
      type: object
      properties:
        namespace: {type: string, description: '`default` unless given'}
        key: {type: string}
        prefix: {type: string, description: 'In place of `key`; empty for all keys'}
        tree: {type: string, description: '`keys` unless given, or `consul`, `etcd-v2` or `zookeeper`. The same in all entries of a stream'}
    KeyState:
      type: object
      required: [target, items]
      properties:
        target: {$ref: '#/components/schemas/KeyTarget'}
        items: {type: array, items: {$ref: '#/components/schemas/KeyEntry'}}
    WatchRequest:
      type: object
      additionalProperties: false
      description: At least one service, item or key
      properties:
        services: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/WatchTarget'}}
        configs: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/WatchTarget'}}
        since: {type: integer, format: int64, minimum: 0, description: The last revision that the caller has seen}
        client: {$ref: '#/components/schemas/ConfigClient', description: 'The client, the same each time; without it no gray release chooses the caller'}
        subscriber: {type: string, pattern: '^[A-Za-z0-9]([A-Za-z0-9.:_-]{0,126}[A-Za-z0-9])?$', description: 'What the reader calls itself, if it acknowledges; of two streams of the same name and caller the newer one counts'}
        keys: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/KeyTarget'}}
    AcknowledgementRequest:
      type: object
      additionalProperties: false
      properties:
        revision: {type: integer, format: int64, minimum: 0, description: The revision of an event of the stream; required}
    WatchTarget:
      type: object
      additionalProperties: false
      properties:
        namespace: {type: string, default: default}
        name: {type: string, description: Needed}
    WatchSnapshot:
      type: object
      required: [revision, services, configs, keys]
      properties:
        revision: {type: integer, format: int64}
        services: {type: array, items: {$ref: '#/components/schemas/ServiceInstances'}}
        configs: {type: array, items: {$ref: '#/components/schemas/ConfigState'}}
        keys: {type: array, items: {$ref: '#/components/schemas/KeyState'}}
    WatchChange:
      type: object
      required: [revision, services, instances, configs, keys]
      properties:
        revision: {type: integer, format: int64}
        services: {type: array, items: {$ref: '#/components/schemas/ServiceChange'}}
        instances: {type: array, items: {$ref: '#/components/schemas/InstanceChange'}}
        configs: {type: array, items: {$ref: '#/components/schemas/ConfigState'}}
        keys: {type: array, items: {$ref: '#/components/schemas/KeyChange'}}
        keysOmitted: {type: integer, format: int32, description: 'How many keys changed, if they are too many to be returned and have to be read again'}
    ServiceChange:
      type: object
      required: [namespace, service]
      properties:
        namespace: {type: string}
        service: {type: string}
        definition: {$ref: '#/components/schemas/ServiceDefinition', description: Absent when the service is not defined any more}
    InstanceChange:
      type: object
      required: [namespace, service, id]
      properties:
        namespace: {type: string}
        service: {type: string}
        id: {type: string}
        instance: {$ref: '#/components/schemas/Instance', description: Absent when the instance is gone}
    ConfigState:
      type: object
      required: [namespace, name]
      properties:
        namespace: {type: string}
        name: {type: string}
        item: {$ref: '#/components/schemas/ConfigItem', description: Absent when there is no such item}
    WatchMove:
      type: object
      properties:
        member: {type: string, description: A member with room}
        address: {type: string, description: Its URL; absent if it advertises none}
    WatchProgress:
      type: object
      required: [revision]
      properties:
        revision: {type: integer, format: int64, description: Everything up to here has been sent}

    Identity:
      type: object
      required: [name, role, grants, secrets, secretNamespaces]
      properties:
        name: {type: string}
        role: {$ref: '#/components/schemas/Role', description: The highest that the caller has anywhere}
        everywhere: {$ref: '#/components/schemas/Role', description: What holds in all namespaces and in what belongs to none; absent for none}
        grants: {type: array, items: {$ref: '#/components/schemas/NamespaceGrants'}, description: What else was granted}
        secrets: {type: boolean, description: Whether the caller may read the secrets of all namespaces}
        secretNamespaces: {type: array, items: {type: string}, description: Of which namespaces the caller may read them otherwise}
    Permission:
      type: string
      description: |
        `read_all`, `edit_all` and `administer` concern a whole namespace. `undo_in_emergency` is stopping and undoing changes
        without review, which admins and users on call may do.
      enum: [read_all, edit_all, administer, create_namespace, delete_namespace, grant_admin, share_secrets, read_services,
             register_instances, operate_services, read_items, edit_items, schedule_changes, undo_in_emergency,
             read_coordination, operate_coordination, read_keys, write_keys]
    Permissions:
      type: object
      required: [identity, everywhere, somewhere, granted]
      properties:
        identity: {$ref: '#/components/schemas/Identity'}
        everywhere: {type: array, items: {$ref: '#/components/schemas/Permission'}, description: Held on everything}
        somewhere: {type: array, items: {$ref: '#/components/schemas/Permission'}, description: 'Held on anything, or by a pattern in future namespaces'}
        granted: {type: array, items: {$ref: '#/components/schemas/NamespacePermissions'}, description: What else is held}
        limited: {type: boolean, description: "True if the caller's user has permissions that this token lacks; else absent"}
    NamespacePermissions:
      type: object
      required: [namespaces, held]
      properties:
        namespaces: {type: array, items: {type: string}}
        held: {type: array, items: {$ref: '#/components/schemas/HeldPermission'}}
    HeldPermission:
      type: object
      description: |
        A name's own entry decides, or else that of its longest prefix. Without either, the permission is not held. An
        application that the caller cannot see has no entry, although an owned prefix does not cover its items.
      required: [permission, general, names, prefixes]
      properties:
        permission: {$ref: '#/components/schemas/Permission'}
        general: {type: boolean, description: 'Whether it also counts where no resource is named, as in lists'}
        names: {type: object, additionalProperties: {type: boolean}}
        prefixes: {type: object, additionalProperties: {type: boolean}, description: The empty prefix covers all}
    UserRequest:
      type: object
      additionalProperties: false
      properties:
        role: {$ref: '#/components/schemas/Role', description: Needed for a new user; otherwise the current one stays}
        password: {type: string, minLength: 12, maxLength: 200, description: Needed for a new user; otherwise the current one stays}
        secrets:
          type: boolean
          description: |
            Whether the user may read the secrets of configuration of all namespaces; only admins may set it. Without this and
            `secretNamespaces` the current value stays.
        secretNamespaces:
          type: array
          maxItems: 100
          items: {type: string}
          description: Of which namespaces the user may read them; not together with `secrets` being true
        keepTokens: {type: boolean, default: false, description: Whether the user's tokens stay valid when another admin sets the password}
    User:
      type: object
      required: [name, createdAt, secrets, secretNamespaces]
      properties:
        name: {type: string}
        role: {$ref: '#/components/schemas/Role', description: Everywhere; absent for none}
        createdAt: {type: string, format: date-time}
        secrets: {type: boolean, description: Whether the user may read the secrets of configuration of all namespaces}
        secretNamespaces: {type: array, items: {type: string}, description: Of which namespaces the user may read them otherwise}
    ConsoleSessionRequest:
      type: object
      additionalProperties: false
      properties:
        data: {type: string, minLength: 1, maxLength: 49152, description: Encrypted by the console; required}
        idleTimeout: {type: string, format: duration, default: PT30M, description: PT1M to PT12H}
    ConsoleSessionState:
      type: object
      required: [data, version]
      properties:
        data: {type: string}
        version: {type: integer, format: int64}
    TokenRequest:
      type: object
      additionalProperties: false
      properties:
        description: {type: string, minLength: 1, maxLength: 200, description: What it is for; required}
        role: {$ref: '#/components/schemas/Role', description: 'At most that of the caller, which is the default'}
        ttl: {type: string, format: duration, default: PT12H, description: PT1M to P366D}
        secrets: {type: boolean, default: false, description: 'Whether it may read the secrets of configuration of all namespaces; for callers who may, and admins'}
        secretNamespaces:
          type: array
          maxItems: 100
          items: {type: string}
          description: Of which namespaces it may read them; for callers who may, and admins; not together with `secrets` being true
        grants: {type: array, items: {$ref: '#/components/schemas/NamespaceGrants'}, description: 'Where it may do something, and what, at most; left out for wherever the caller may'}
        pipeline: {type: string, description: 'The name of a pipeline, to which the token belongs instead of the caller. Its account `default:NAME` is created with `grants`; while it has valid tokens, these must be left out or be the same. For global admins'}
    Token:
      type: object
      required: [id, user, role, description, createdAt, expiresAt, secrets, secretNamespaces, grants]
      properties:
        id: {type: string}
        user: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        description: {type: string}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        secrets: {type: boolean, description: Whether it may read the secrets of configuration of all namespaces}
        secretNamespaces: {type: array, items: {type: string}, description: Of which namespaces it may read them otherwise}
        application: {type: string, description: 'Whose token it is, as `namespace:application`; absent if it is the user''s'}
        grants: {type: array, items: {$ref: '#/components/schemas/NamespaceGrants'}, description: 'Where it may do something, and what, at most; empty for wherever its user may'}
        renewableUntil: {type: string, format: date-time, description: Until when the application gets successors of it}
        use: {$ref: '#/components/schemas/TokenUse', description: Absent if nothing is known of it}
    TokenUse:
      type: object
      required: [last, address, everywhere, namespaces, mayMore]
      properties:
        last: {type: string, format: date-time, description: 'When it was shown last, to the hour if to another member'}
        address: {type: string, description: IP address that it was shown from then}
        role: {$ref: '#/components/schemas/Role', description: The highest that was needed; absent for none}
        everywhere: {type: boolean, description: 'Whether it was used for something that belongs to no namespace, or in very many'}
        namespaces: {type: array, items: {type: string}, description: In which it was used otherwise}
        mayMore: {type: boolean, description: Whether it may do more than that}
    IssuedToken:
      type: object
      required: [secret, token]
      properties:
        secret: {type: string}
        token: {$ref: '#/components/schemas/Token'}

    ClusterStatus:
      type: object
      required: [member, term, revision, members]
      properties:
        cluster: {type: string, description: Random id of the cluster; absent until its members have found each other}
        member: {type: string, description: The responding member}
        leader: {type: string, description: Absent while there is none}
        term: {type: integer, format: int64}
        revision: {type: integer, format: int64}
        members: {type: array, items: {$ref: '#/components/schemas/ClusterMember'}}
        dataVersion:
          type: integer
          format: int32
          description: Newest data version that all members have agreed to write
        finalized: {type: boolean, description: False after an upgrade until it is finalized; absent while the member catches up}
        disagreement: {type: string, description: A difference between the members' data for which no majority agrees}
        finalizesAt: {type: string, format: date-time, description: 'When the upgrade finalizes itself if all members stay healthy, by this member''s settings'}
    ClusterMember:
      type: object
      required: [id, voter, reachable]
      properties:
        id: {type: string}
        address: {type: string, description: Absent for one that was added and never heard from}
        voter: {type: boolean, description: A learner has no vote}
        reachable: {type: boolean, description: Whether the responding member hears from it}
        version: {type: string, description: Version of its program; absent while it does not say}
        dataVersion:
          type: integer
          format: int32
          description: Newest data version that it knows; absent while it is unreachable
        stalled:
          type: boolean
          description: Whether it has been behind, cut off or blocked for 10 s, or has diverged
        replica:
          type: boolean
          description: Whether it is a read replica, which never gets a vote
        divergence: {type: string, description: 'How its data differs from that of the majority, so that it serves no client'}
        clockErrorSeconds: {type: integer, format: int64, description: 'How far its clock is ahead of the time that the cluster uses; absent unless it is wrong'}
    MemberRequest:
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: {type: string}

    LeaseStatus:
      type: object
      required: [leases, overdue, heldBack, heldFor]
      properties:
        leases: {type: integer, format: int32, description: Leases that there are}
        overdue: {type: integer, format: int32, description: Those that were not renewed in time}
        heldBack: {type: boolean, description: Whether self-preservation suspends their expiry}
        heldFor: {type: string, format: duration, description: For how long already; zero if it is not}

    NotificationStatus:
      type: object
      required: [member, receivers]
      properties:
        member: {type: string, description: 'The reporting member: the leader, unless it cannot be asked'}
        receivers: {type: array, items: {$ref: '#/components/schemas/NotificationReceiver'}, description: Ordered by name}

    NotificationReceiver:
      type: object
      required: [name, waiting, sent, dropped]
      properties:
        name: {type: string}
        waiting: {type: integer, format: int32, description: Events that it has not taken yet}
        sent: {type: integer, format: int64, description: Events that it has taken since the member started}
        dropped: {type: integer, format: int64, description: Events that were dropped since then}
        lastSentAt: {type: string, format: date-time, description: When it took a message last}
        failure: {type: string, description: Why the last attempt failed; absent if it did not}
        failingSince: {type: string, format: date-time, description: Since when every attempt has failed}

    NotificationTest:
      type: object
      required: [member, results]
      properties:
        member: {type: string, description: Who has sent the messages}
        results: {type: array, items: {$ref: '#/components/schemas/NotificationTestResult'}, description: Ordered by receiver}

    NotificationTestResult:
      type: object
      required: [receiver, taken]
      properties:
        receiver: {type: string}
        taken: {type: boolean, description: Whether it has responded with success}
        failure: {type: string, description: Why not}

    ClusterSpace:
      type: object
      required: [bytes, maxBytes, full, diskFull, namespaces, applications, users]
      properties:
        bytes: {type: integer, format: int64, description: All that counts against the limit; the lists leave out leases and decoded copies}
        maxBytes: {type: integer, format: int64}
        full: {type: boolean, description: Whether data that keeps growing is rejected}
        diskFull: {type: boolean, description: Whether the disk of this member is nearly full}
        namespaces: {type: array, items: {$ref: '#/components/schemas/SpaceUse'}, description: 'The 100 largest, the largest first'}
        applications: {type: array, items: {$ref: '#/components/schemas/SpaceUse'}, description: 'The 100 largest, each with its service and items'}
        users: {type: array, items: {$ref: '#/components/schemas/SpaceUse'}, description: 'The 100 largest services, items and other data'}
    SpaceUse:
      type: object
      required: [kind, bytes, historyBytes]
      properties:
        kind: {type: string, description: '`namespace`, `application`, `service`, `item`, `keys`, `coordination` (such as a queue) or `other`'}
        namespace: {type: string, description: Absent for data of the whole cluster}
        name: {type: string, description: Absent for the kind `namespace`}
        bytes: {type: integer, format: int64, description: History included}
        historyBytes: {type: integer, format: int64, description: Of the versions of items that are not current}
    ClusterUsage:
      type: object
      required: [members]
      properties:
        members: {type: array, items: {$ref: '#/components/schemas/MemberUsage'}, description: 'Those that have responded, ordered by id'}

    MemberUsage:
      type: object
      required: [member, heapBytes, maxHeapBytes, diskFreeBytes, diskFull, stateBytes, maxStateBytes, streams, maxStreams]
      properties:
        member: {type: string}
        behind: {type: integer, format: int64, description: Revisions that the leader has applied and it has not; absent if no leader has reported its own}
        heapBytes: {type: integer, format: int64, description: 'Heap in use, garbage included'}
        maxHeapBytes: {type: integer, format: int64}
        diskFreeBytes: {type: integer, format: int64, description: Room on the disk of its log}
        diskFull: {type: boolean, description: Whether that is so little that it rejects new data}
        stateBytes: {type: integer, format: int64, description: 'Memory that keys, values and leases take'}
        maxStateBytes: {type: integer, format: int64, description: The size of the state from which it rejects new data}
        streams: {type: integer, format: int64, description: Open streams of changes}
        maxStreams: {type: integer, format: int64}
        missingMasterKeys: {type: array, items: {type: string}, description: Ids of the master keys that stored secrets need and it lacks}
        keyServiceFailure: {type: string, description: Why a key management service fails for one of them}

    MemberResponse:
      type: object
      required: [member, status]
      properties:
        member: {type: string, description: 'Its id'}
        status: {$ref: '#/components/schemas/MemberResponseStatus'}
    MemberResponseStatus:
      type: string
      description: A listing includes only what the members that have responded know.
      enum: [responded, no_response]
    ProtocolListing:
      type: object
      required: [members, protocols, total, clients]
      properties:
        members: {type: array, items: {$ref: '#/components/schemas/MemberResponse'}, description: 'All members, by id'}
        protocols: {type: array, items: {$ref: '#/components/schemas/EnabledProtocol'}, description: 'Those that at least one of them serves, by name'}
        total: {type: integer, format: int32, description: 'How many clients match the query, listed or not'}
        clients: {type: array, items: {$ref: '#/components/schemas/ProtocolClient'}, description: 'By protocol, address and user'}
    EnabledProtocol:
      type: object
      required: [name, listeners, clients, incomplete]
      properties:
        name: {type: string, description: 'As in roster.protocol.enabled'}
        listeners: {type: array, items: {$ref: '#/components/schemas/ProtocolListener'}, description: 'By member'}
        clients: {type: integer, format: int32, description: 'How many are known, whatever the query'}
        incomplete: {type: boolean, description: 'Whether a member had more than the 2,000 clients that it keeps'}
    ProtocolListener:
      type: object
      required: [member, ports, url, tls, namespace]
      properties:
        member: {type: string, description: 'Its id'}
        ports: {type: array, items: {type: integer, format: int32}, description: 'Those that it listens on'}
        url: {type: string, description: 'The address that it advertises to clients'}
        tls: {type: boolean, description: 'Whether these ports use TLS'}
        namespace: {type: string, description: 'The namespace of clients that name none'}
    ProtocolClient:
      type: object
      required: [protocol, address, members, since, lastSeen, calls, denied, streams]
      properties:
        protocol: {type: string}
        address: {type: string, description: 'The IP address of its connections'}
        user: {type: string, description: 'Absent if the calls were not authenticated, (anonymous) if they needed no credentials'}
        members: {type: array, items: {type: string}, description: 'Those that it has called'}
        since: {type: string, format: date-time, description: 'Its first call that is counted'}
        lastSeen: {type: string, format: date-time, description: 'When it last began a call or ended a stream'}
        calls: {type: integer, format: int64, description: 'All its calls'}
        denied: {type: integer, format: int64, description: 'Those that were denied for their credentials or rights'}
        streams: {type: integer, format: int32, description: 'Its open streams and waiting calls'}
    AgentListing:
      type: object
      required: [members, total, inNeed, incomplete, agents]
      properties:
        members: {type: array, items: {$ref: '#/components/schemas/MemberResponse'}, description: 'All members, by id'}
        total: {type: integer, format: int32, description: 'How many agents match the query, listed or not'}
        inNeed: {type: integer, format: int32, description: 'How many of those are silent or degraded'}
        incomplete: {type: boolean, description: 'Whether a member had more than the 5,000 agents that it keeps'}
        agents: {type: array, items: {$ref: '#/components/schemas/Agent'}, description: 'The worst first, and otherwise by host'}
    Agent:
      type: object
      required: [state, report, lastSeen, user, address, member]
      properties:
        state: {$ref: '#/components/schemas/AgentState'}
        report: {$ref: '#/components/schemas/AgentReport'}
        lastSeen: {type: string, format: date-time, description: 'When its last report arrived'}
        user: {type: string, description: 'The user or application whose token it has used'}
        address: {type: string, description: 'The IP address that the report came from'}
        member: {type: string, description: 'The member that has received it'}
    AgentState:
      type: string
      description: An agent is silent if none of the members that have responded has had a report for 90 seconds.
      enum: [silent, degraded, running, stopped]
    AgentReport:
      type: object
      required: [host, port, cachedResponses, troubles, stopped]
      properties:
        host: {type: string, minLength: 1, maxLength: 253, description: 'The name or address of its host'}
        port: {type: integer, format: int32, minimum: 1, maximum: 65535, description: 'The port on which it serves the API'}
        version: {type: string, minLength: 1, maxLength: 64, description: 'The version of its program'}
        cachedResponses: {type: integer, format: int32, minimum: 0, description: 'Responses that it keeps for an outage'}
        dnsServices: {type: integer, format: int32, minimum: 0, description: 'Services that it keeps for DNS; absent if it serves no DNS'}
        instances: {type: integer, format: int32, minimum: 0, description: 'Instances that it has registered; absent if it has no source of instances'}
        files: {type: integer, format: int32, minimum: 0, description: 'Files that it renders; absent if it has no folder of definitions'}
        troubles: {type: integer, format: int32, minimum: 0, description: 'How many problems its health endpoint lists'}
        stopped: {type: boolean, description: 'Whether it is shutting down'}

    ManifestFiles:
      type: object
      required: [files]
      properties:
        files: {type: object, additionalProperties: {type: string}, description: 'The YAML text by relative file name'}

    ApplyRequest:
      type: object
      additionalProperties: false
      properties:
        files: {type: object, additionalProperties: {type: string}, description: 'The YAML text by file name; required'}
        set: {type: string, default: default, description: 'The name under which created objects are remembered'}
        prune: {type: boolean, description: 'Delete the objects of the set that the files no longer declare'}
        adopt: {type: boolean, description: 'Add declared objects that already exist to the set'}
        secrets: {type: object, additionalProperties: {type: string}, description: 'The secrets that Git sources name; without any, the stored ones are kept'}
        strict: {type: boolean, description: 'Prune, and also delete the grants and applications in the declared namespaces that no set has'}

    ApplyResult:
      type: object
      required: [changes, unchanged, unowned, obsolete, undeclared, deletions]
      properties:
        changes: {type: array, items: {$ref: '#/components/schemas/ManifestChange'}}
        unchanged: {type: integer, format: int32, description: 'How many declared objects already match'}
        unowned: {type: integer, format: int32, description: 'How many declared objects are not part of the set'}
        obsolete: {type: array, items: {type: string}, description: 'Objects that pruning would delete, if it was not requested'}
        undeclared: {type: array, items: {type: string}, description: 'Access to the declared namespaces that the files do not declare and that stays'}
        deletions: {type: array, items: {$ref: '#/components/schemas/Deletion'}, description: 'Those among the changes that need `confirm`'}

    ManifestAction: {type: string, enum: [create, update, adopt, delete]}

    ManifestChange:
      type: object
      required: [action, object, details]
      properties:
        action: {$ref: '#/components/schemas/ManifestAction'}
        object: {type: string, description: 'Its kind and name'}
        details: {type: array, items: {type: string}, description: 'Differences and consequences, as text for people'}

    ControllerListing:
      type: object
      required: [controllers]
      properties:
        controllers: {type: array, items: {$ref: '#/components/schemas/ControllerStatus'}, description: 'Ordered by cluster'}

    ControllerStatus:
      type: object
      required: [cluster, reportedBy, report]
      properties:
        cluster: {type: string}
        reportedBy: {type: string, description: 'The user or application that sent the report'}
        silentSince: {type: string, format: date-time, description: 'Approximately when the last report arrived; absent until 45 seconds have passed without one'}
        report: {$ref: '#/components/schemas/ControllerReport'}

    ControllerReport:
      type: object
      required: [replica, problems, rollouts]
      properties:
        replica: {type: string, description: 'The name of the reporting pod'}
        version: {type: string, description: 'The version of its program'}
        kubernetesUnreachableSince: {type: string, format: date-time, description: 'Absent while it can use the Kubernetes API'}
        problems: {type: array, maxItems: 20, items: {type: string}, description: 'What it cannot synchronize; each is truncated to 300 characters'}
        rollouts: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/DeploymentRollout'}, description: 'The latest for each Deployment and item'}

    RolloutCause: {type: string, enum: [properties, files], description: 'Properties need a restart, or a ConfigMap or Secret changed'}
    RolloutState: {type: string, enum: [progressing, complete, failed]}

    DeploymentRollout:
      type: object
      required: [kubernetesNamespace, deployment, item, version, cause, state, startedAt, replicas, updatedReplicas, availableReplicas]
      properties:
        kubernetesNamespace: {type: string}
        deployment: {type: string}
        item: {type: string}
        version: {type: integer, format: int64, description: 'The version of the item that caused the restart'}
        cause: {$ref: '#/components/schemas/RolloutCause'}
        state: {$ref: '#/components/schemas/RolloutState'}
        startedAt: {type: string, format: date-time}
        replicas: {type: integer, format: int32, description: 'How many pods the Deployment should have'}
        updatedReplicas: {type: integer, format: int32, description: 'How many have the new pod template'}
        availableReplicas: {type: integer, format: int32, description: 'How many are available, old or new'}
        message: {type: string, description: 'Why it failed'}

    DataCenters:
      type: object
      required: [follows, followers]
      properties:
        name: {type: string, description: 'What the others call this one, absent if it has no name'}
        follows: {type: array, items: {$ref: '#/components/schemas/FollowedDataCenter'}, description: 'Those that it follows, in the configured order of failover'}
        followers: {type: array, items: {$ref: '#/components/schemas/DataCenterLink'}, description: 'Those that may follow it, ordered by name'}

    DataCenterLink:
      type: object
      required: [name, state, silent]
      properties:
        name: {type: string, description: 'Name of the other one'}
        state: {$ref: '#/components/schemas/DataCenterLinkState', description: 'Whether it works'}
        since: {type: string, format: date-time, description: 'Since when it is so, by the clock of this cluster; absent while it is connecting'}
        silent: {type: string, format: duration, description: 'For how long nothing was heard of the other one'}
        lag: {type: string, format: duration, description: 'How old the newest state that the follower has is at most, absent if that is not known yet'}
        problem: {type: string, description: 'Why the other one cannot be followed, wholly or in part; absent if it can or the reason is unknown'}

    FollowedDataCenter:
      type: object
      required: [link, services, instances, failoverCount, failovers, promotions]
      properties:
        link: {$ref: '#/components/schemas/DataCenterLink', description: 'How the link to it is'}
        revision: {type: integer, format: int64, description: 'Its revision that is stored here, absent while there is none or a snapshot is being taken'}
        services: {type: object, additionalProperties: {type: string}, description: 'The namespace here for each of its namespaces whose services are followed'}
        instances: {type: integer, format: int64, description: 'How many of its healthy instances are known here'}
        failoverCount: {type: integer, format: int64, description: 'How many services are served by it now'}
        failovers: {type: array, items: {$ref: '#/components/schemas/ServiceFailover'}, description: 'The first 100 of them, by namespace and name'}
        promotions: {type: array, items: {$ref: '#/components/schemas/ConfigPromotion'}, description: 'Its namespaces whose configuration is followed'}

    ServiceFailover:
      type: object
      required: [namespace, service, since]
      properties:
        namespace: {type: string, description: 'Its namespace here'}
        service: {type: string, description: 'Its name'}
        since: {type: string, format: date-time, description: 'Since when that data center serves it'}

    ConfigPromotion:
      type: object
      required: [from, namespace, waiting, held]
      properties:
        from: {type: string, description: 'The namespace there'}
        namespace: {type: string, description: 'The namespace here'}
        changeSet: {type: integer, format: int64, description: 'Id of the change set that is in progress, absent if none is'}
        waiting: {type: integer, format: int32, description: 'How many items have a version that is in no change set yet, those that are held included'}
        held: {type: object, additionalProperties: {type: string}, description: 'The first 100 items that cannot be proposed, by name, each with the reason'}

    FollowRequest:
      type: object
      additionalProperties: false
      properties:
        follower: {type: string, description: 'Name of the data center that asks; required'}
        services: {type: array, items: {type: string}, description: 'Namespaces whose instances are wanted, at most 100; absent means none'}
        configs: {type: array, items: {type: string}, description: 'Namespaces whose items are wanted, at most 100; absent means none'}
        position: {$ref: '#/components/schemas/FollowPosition', description: 'That of the response before; absent asks for a snapshot'}
        lag: {type: string, format: duration, description: 'How far behind the follower is, absent if it does not know yet'}

    FollowPosition:
      type: object
      required: [history, revision]
      properties:
        history: {type: string, description: 'Names the cluster whose revision it is, and what the follower may read of it'}
        revision: {type: integer, format: int64, description: 'The revision up to which everything was returned, or that of the snapshot which is being returned'}
        after: {type: string, description: 'Where the snapshot goes on, absent unless one is being returned'}

    FollowedChanges:
      type: object
      required: [datacenter, position, snapshot, current, waited, instances, items, refused]
      properties:
        datacenter: {type: string, description: 'Name of the data center that responds'}
        position: {$ref: '#/components/schemas/FollowPosition', description: 'What to ask with next'}
        snapshot: {type: boolean, description: 'Whether it is a part of a snapshot; what no part of that revision names is gone'}
        current: {type: boolean, description: 'Whether nothing is left to send of what was acknowledged when the wait ended'}
        waited: {type: string, format: duration, description: 'For how long the request waited for a change'}
        instances: {type: array, items: {$ref: '#/components/schemas/FollowedInstance'}, description: 'Instances as they are at the position'}
        items: {type: array, items: {$ref: '#/components/schemas/FollowedItem'}, description: 'Items as they are at the position'}
        refused: {type: array, items: {type: string}, description: 'What the follower has asked for and may not read, each as `services/<namespace>` or `configs/<namespace>`'}

    FollowedInstance:
      type: object
      required: [namespace, service, id]
      properties:
        namespace: {type: string, description: 'Namespace of its service there'}
        service: {type: string, description: 'Name of its service'}
        id: {type: string, description: 'Its id there'}
        offer: {$ref: '#/components/schemas/InstanceOffer', description: 'How it is called, absent if it is gone or not healthy'}

    InstanceOffer:
      type: object
      required: [host, port, secure, ports, warning, tags, weight, metadata]
      properties:
        host: {type: string, description: 'IP address or DNS name'}
        port: {type: integer, format: int32, description: 'Main TCP port'}
        secure: {type: boolean, description: 'Whether consumers use TLS on the main port'}
        ports: {type: object, additionalProperties: {type: integer, format: int32}, description: 'Further ports by name'}
        warning: {type: boolean, description: 'Whether its status is `warning` rather than `up`'}
        zone: {type: string, description: 'Failure domain, absent if there is none'}
        cluster: {type: string, description: 'Group of instances within the service, absent if there is none'}
        version: {type: string, description: 'What it runs, absent if it does not say'}
        tags: {type: array, items: {type: string}, description: 'Free words'}
        weight: {type: number, format: double, description: 'Share of the traffic beside the others'''}
        metadata: {type: object, additionalProperties: {type: string}, description: 'Free text by name'}
        allTags: {type: array, items: {type: string}, description: 'The tags that the client of another registry sent, absent if they equal `tags`'}
        longMetadata: {type: object, additionalProperties: {type: string}, description: 'The entries that do not fit `metadata`, absent if there are none'}

    FollowedItem:
      type: object
      required: [namespace, name]
      properties:
        namespace: {type: string, description: 'Its namespace there'}
        name: {type: string, description: 'Its name'}
        offer: {$ref: '#/components/schemas/ItemOffer', description: 'Its current version, absent if it is deleted'}

    ItemOffer:
      type: object
      required: [version, format, content, publishedBy]
      properties:
        version: {type: integer, format: int64, description: 'Its number where it was published'}
        format: {type: string, description: 'How it is written, such as `yaml`'}
        content: {type: string, description: 'The document, with a mask in place of each secret'}
        comment: {type: string, description: 'Why it was published, absent if not given'}
        publishedBy: {type: string, description: 'Name of the user who did'}

    DataCenterLinkState:
      type: string
      enum: [connecting, connected, broken]

    BackupContents:
      type: object
      required: [origin, backupRevision, backupTime, inBackup, inCluster, hasCaller]
      properties:
        origin: {type: string, description: The members of the cluster that it is of}
        backupRevision: {type: integer, format: int64}
        backupTime: {type: string, format: date-time}
        inBackup: {$ref: '#/components/schemas/Inventory'}
        inCluster: {$ref: '#/components/schemas/Inventory'}
        hasCaller: {type: boolean, description: Whether it has a user with the name of the caller}
        own: {type: boolean, description: 'Whether it is of this cluster or of one that it was restored from, so that access, stops, change sets and the audit log stay'}
        missingMasterKeys: {type: array, items: {type: string}, description: The ids of the master keys that its secrets need and this member lacks}

    BackupStatus:
      type: object
      required: [running, overdue, total, backups]
      properties:
        to: {type: string, description: 'A folder or s3://bucket/prefix; absent if the cluster keeps no backups'}
        schedule: {type: string, description: As it was set; absent if backups are taken on request only}
        keep: {type: integer, format: int32, description: How many of the newest verified ones stay}
        keepFor: {type: string, format: duration, description: Younger ones stay as well}
        running: {type: boolean, description: Whether one is in progress or has been asked for}
        lastVerified: {type: string, format: date-time, description: When the newest verified one was taken}
        nextRun: {type: string, format: date-time, description: When the next attempt begins}
        overdue: {type: string, format: duration, description: For how long the schedule has been waiting for a verified backup}
        lastRun: {$ref: '#/components/schemas/BackupRun'}
        storageProblem: {type: string, description: Why the storage could not be listed the last time}
        listedBy: {type: string, description: The member that has listed the storage}
        total: {type: integer, format: int32, description: How many backups of this cluster the storage has}
        backups: {type: array, description: 'The newest 100, the newest first', items: {$ref: '#/components/schemas/StoredBackup'}}

    BackupRun:
      type: object
      required: [member, began, ended, failures]
      properties:
        member: {type: string}
        began: {type: string, format: date-time}
        ended: {type: string, format: date-time}
        backup: {type: string, description: Name of the verified backup; absent if the attempt has failed}
        problem: {type: string, description: 'Why it has failed, or else what has gone wrong with older backups'}
        failures: {type: integer, format: int32, description: How many attempts have failed in a row}

    StoredBackup:
      type: object
      required: [name, time, revision, bytes, state]
      properties:
        name: {type: string}
        time: {type: string, format: date-time}
        revision: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        state: {type: string, enum: [verified, unverified, damaged]}
        checked: {type: string, format: date-time, description: When it was last found to be so}

    Inventory:
      type: object
      required: [services, instances, items, users, keys]
      properties:
        services: {type: integer, format: int64}
        instances: {type: integer, format: int64}
        items: {type: integer, format: int64, description: Items of configuration that are not deleted}
        users: {type: integer, format: int64}
        keys: {type: integer, format: int64, description: Keys of all trees}

    RestoreResult:
      type: object
      required: [origin, backupRevision, backupTime, revision]
      properties:
        origin: {type: string, description: Whose state it was, the members of the cluster}
        backupRevision: {type: integer, format: int64, description: The revision that the backup showed}
        backupTime: {type: string, format: date-time}
        revision: {type: integer, format: int64, description: The revision of the store now}
        own: {type: boolean, description: As in the inspection}
        replacedState: {type: string, description: 'The backup of the state before, on the member that took the request'}

    Environment:
      type: object
      required: [name, order, production, copiesMayTake]
      properties:
        name: {type: string}
        order: {type: integer, format: int32, description: 'Its place on the way of a change; lower comes first'}
        production: {type: boolean, description: 'No pattern of a grant matches a production environment'}
        expiresAt: {type: string, format: date-time, description: When it deletes itself}
        copiesMayTake: {type: array, items: {$ref: '#/components/schemas/EnvironmentExtra'}, description: 'What every copy of it brings along'}
        createdAt: {type: string, format: date-time}
        createdBy: {type: string}
        deletedAt: {type: string, format: date-time}
        restorableUntil: {type: string, format: date-time}
    EnvironmentExtra:
      type: string
      description: What a copy brings only if an admin of its source allows it
      enum: [secrets, secret_stores, git, grants]
    EnvironmentPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Environment'}}
        nextCursor: {type: string}
    EnvironmentSettings:
      type: object
      additionalProperties: false
      description: An absent field keeps its value
      properties:
        order: {type: integer, format: int32, minimum: 0, maximum: 1000}
        production: {type: boolean}
        ttl: {type: string, format: duration, description: 'The time from now to its expiry, at most 366 days; zero removes the expiry'}
        copiesMayTake: {type: array, items: {$ref: '#/components/schemas/EnvironmentExtra'}, description: 'What every copy of it brings along'}
    EnvironmentCopyRequest:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string}
        ttl: {type: string, format: duration, description: 'The time from now to the expiry of the copy'}
        include: {type: array, items: {$ref: '#/components/schemas/EnvironmentExtra'}, description: 'What comes along; by default all that the source allows'}
        tokens: {type: boolean, default: false, description: Whether each application gets a new token}
    EnvironmentCopy:
      type: object
      required: [environment, existed, items, leftOut, tokens]
      properties:
        environment: {$ref: '#/components/schemas/Environment'}
        existed: {type: boolean}
        items: {type: integer, format: int32, description: How many items were added}
        leftOut: {type: array, items: {type: string}, description: What the copy was not allowed to take}
        tokens: {type: object, additionalProperties: {type: string}, description: 'The new tokens by application; they are shown only here'}
    NamespacePage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {type: string}}
        nextCursor: {type: string}
    ServiceSummaryPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ServiceSummary'}}
        nextCursor: {type: string}
    ConfigSummaryPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ConfigSummary'}}
        nextCursor: {type: string}
    ConfigVersionPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ConfigVersion'}}
        nextCursor: {type: string}
    SecretKeys:
      type: object
      required: [namespace, keys]
      properties:
        namespace: {type: string}
        current: {type: string, description: Id of the key that encrypts; absent without secrets}
        keys: {type: array, items: {$ref: '#/components/schemas/SecretKey'}}
        rotation: {$ref: '#/components/schemas/SecretRotation', description: The last one; absent if there was none}
    SecretKey:
      type: object
      required: [id, number, createdAt, createdBy, masterKey, usable]
      properties:
        id: {type: string}
        number: {type: integer, format: int64}
        createdAt: {type: string, format: date-time}
        createdBy: {type: string}
        masterKey: {type: string, description: Id of the master key that wraps it}
        usable: {type: boolean, description: Whether the responding member can unwrap it}
    SecretRotation:
      type: object
      required: [key, startedAt, checked, reencrypted, unreadable]
      properties:
        key: {type: string, description: Id of the key that is to encrypt everything}
        startedAt: {type: string, format: date-time}
        checked: {type: integer, format: int64, description: 'Documents that were looked at, history and drafts included'}
        reencrypted: {type: integer, format: int64}
        unreadable: {type: integer, format: int64, description: Documents whose secrets do not decrypt; no key is deleted then}
        finishedAt: {type: string, format: date-time, description: Absent while it goes on}
    MasterKeyRotation:
      type: object
      required: [masterKey, rewrapped, remaining]
      properties:
        masterKey: {type: string, description: Id of the master key that wraps now}
        rewrapped: {type: integer, format: int32}
        remaining: {type: integer, format: int32, description: Data keys that another one still wraps}
    AuditRecord:
      type: object
      required: [number, revision, at, member, caller, known, address, action, target, outcome, changes, previousHash, hash]
      properties:
        number: {type: integer, format: int64}
        revision: {type: integer, format: int64, description: Store revision of the change, or at which the entry was stored}
        at: {type: string, format: date-time}
        member: {type: string, description: The member that was asked}
        caller: {type: string, description: 'Name of the user; what was claimed, if that was rejected'}
        known: {type: boolean, description: Whether the caller was authenticated}
        role: {type: string}
        token: {type: string, description: Id of the token that was used}
        address: {type: string}
        requestId: {type: string}
        action: {type: string}
        target: {type: object, additionalProperties: {type: string}}
        outcome: {type: string}
        changes: {type: array, items: {$ref: '#/components/schemas/AuditRecordChange'}}
        previousHash: {type: string}
        hash: {type: string}
        allowedBy:
          type: string
          description: The role or grant by which the caller was allowed to do it, such as 'editor items/orders-* in shop'; not in entries that are older than grants
    AuditRecordChange:
      type: object
      required: [what, before, after]
      properties:
        what: {type: string}
        before: {type: string}
        after: {type: string}
    AuditRecordPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/AuditRecord'}}
        nextCursor: {type: string}
    AuditVerification:
      type: object
      required: [intact, first, last, verified, head, pending]
      properties:
        intact: {type: boolean}
        first: {type: integer, format: int64}
        last: {type: integer, format: int64}
        verified: {type: integer, format: int64}
        head: {type: string, description: Hash of the last entry}
        pending: {type: integer, format: int64, description: Entries that are stored and not in the chain yet}
        badEntry: {type: integer, format: int64, description: The first that does not fit}
        problem: {type: string, description: What is wrong with it}
    Account:
      type: object
      required: [name, formerNames, emails]
      properties:
        name: {type: string}
        issuer: {type: string}
        subject: {type: string, description: The provider's stable id}
        formerNames: {type: array, items: {type: string}}
        emails: {type: array, items: {type: string}, description: Verified addresses}
        createdAt: {type: string, format: date-time}
        leftAt: {type: string, format: date-time, description: When the directory was found to have removed or disabled it}
        block: {$ref: '#/components/schemas/Block', description: It may name another account of the person}
        samePerson: {type: array, items: {type: string}, description: The person's other accounts; not in lists}
        laterHolders: {type: array, items: {type: string}, description: Other people who have got this name from the provider; not in lists}
    Block:
      type: object
      required: [name, by, at]
      properties:
        name: {type: string}
        by: {type: string}
        at: {type: string, format: date-time}
        reason: {type: string}
    SignInOptions:
      type: object
      properties:
        oidc: {$ref: '#/components/schemas/OidcClient'}
    OidcClient:
      type: object
      required: [issuer, clientId, scope, authorizationParameters, redirectUri, opaqueAccessTokens]
      properties:
        issuer: {type: string}
        clientId: {type: string}
        publicClientSecret: {type: string, description: Not confidential; Google issues one for desktop clients}
        scope: {type: array, items: {type: string}}
        authorizationParameters: {type: array, items: {type: string}, description: Each as `NAME=VALUE`}
        redirectUri: {type: string, description: 'A loopback URI; without a port, any free one is used'}
        opaqueAccessTokens: {type: boolean, description: Whether the bearer token is `ID-TOKEN~ACCESS-TOKEN`}
    BlockRequest:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, maxLength: 200}
    SamePersonRule:
      type: object
      properties:
        byName: {type: boolean, default: true, description: An equal name at different providers makes one person}
        byEmail: {type: boolean, default: true, description: An equal verified email address makes one person}
        people:
          type: array
          items: {type: array, items: {type: string}}
          description: Each list names the accounts of one person. Accounts in different lists are different people.
    ConsoleSessionInfo:
      type: object
      required: [id, user, openedAt, usedAt]
      properties:
        id: {type: string}
        user: {type: string}
        openedAt: {type: string, format: date-time}
        usedAt: {type: string, format: date-time}
    AccountPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Account'}}
        nextCursor: {type: string}
    BlockPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Block'}}
        nextCursor: {type: string}
    ConsoleSessionInfoPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/ConsoleSessionInfo'}}
        nextCursor: {type: string}
    UserPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/User'}}
        nextCursor: {type: string}
    ApplicationPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Application'}}
        nextCursor: {type: string}
    RetiredApplicationPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/RetiredApplication'}}
        nextCursor: {type: string}
    HolderGrantsPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/HolderGrants'}}
        nextCursor: {type: string}
    GroupPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Group'}}
        nextCursor: {type: string}
    TokenPage:
      type: object
      required: [revision, items]
      properties:
        revision: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/Token'}}
        nextCursor: {type: string}

    Problem:
      type: object
      required: [type, title, status, detail, instance, code, violations]
      description: RFC 9457
      properties:
        type: {type: string, format: uri, description: Ends with the code}
        title: {type: string}
        status: {type: integer, format: int32}
        detail: {type: string}
        instance: {type: string, description: Path of the request}
        code:
          type: string
          enum:
            - malformed-request
            - invalid-argument
            - malformed-json
            - invalid-document
            - unauthenticated
            - forbidden
            - cross-site-request
            - not-found
            - environment-not-found
            - instance-not-found
            - service-not-found
            - check-not-found
            - watch-not-found
            - config-not-found
            - version-not-found
            - change-set-not-found
            - git-source-not-found
            - secret-store-not-found
            - gray-release-not-found
            - draft-not-found
            - user-not-found
            - holder-not-found
            - token-not-found
            - session-not-found
            - claim-not-found
            - semaphore-not-found
            - barrier-not-found
            - key-not-found
            - lease-not-found
            - member-not-found
            - method-not-allowed
            - not-acceptable
            - body-too-slow
            - conflict
            - follows-git
            - confirmation-required
            - gray-release-running
            - already-held
            - limit-mismatch
            - counter-mismatch
            - queue-full
            - barrier-broken
            - parties-mismatch
            - property-not-editable
            - review-required
            - revision-compacted
            - version-mismatch
            - key-mismatch
            - body-too-large
            - uri-too-long
            - unsupported-media-type
            - precondition-required
            - too-many-requests
            - headers-too-large
            - internal-error
            - overloaded
            - disk-full
            - state-full
            - secrets-unavailable
            - no-leader
            - upgrade-in-progress
            - git-unavailable
            - provider-away
            - revision-ahead
            - outcome-unknown
        requestId: {type: string}
        outcome: {type: string, enum: [not-done, unknown], description: Whether the change may have been made; absent when it was not}
        violations: {type: array, items: {$ref: '#/components/schemas/Violation'}}
        currentVersion: {type: integer, format: int64}
        currentRevision: {type: integer, format: int64}
        oldestRevision: {type: integer, format: int64}
    Violation:
      type: object
      required: [field, expected]
      properties:
        field: {type: string}
        value: {type: string, description: Cut to 100 characters; absent when there was none or it is secret}
        expected: {type: string}
        line: {type: integer, format: int32}
        column: {type: integer, format: int32}
