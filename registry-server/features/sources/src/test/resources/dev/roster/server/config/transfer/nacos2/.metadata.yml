metadata:
- appName: orders
  dataId: orders.yaml
  desc: Aufträge
  group: DEFAULT_GROUP
  type: yaml
- appName: ''
  dataId: orders-prod.yaml
  desc: null
  group: DEFAULT_GROUP
  type: yaml
- appName: ''
  dataId: limits
  desc: 限流规则
  group: SHARED
  type: json
- appName: ''
  dataId: datasource.properties
  desc: ''
  group: SHARED
  type: properties
- appName: ''
  dataId: welcome.html
  desc: ''
  group: DEFAULT_GROUP
  type: html
- appName: ''
  dataId: flow_rules.txt
  desc: ''
  group: DEFAULT_GROUP
  type: text
- appName: ''
  dataId: gateway-dev.yml
  group: DEFAULT_GROUP
  type: text
- appName: ''
  dataId: gateway-flow-rules
  desc: ''
  group: SENTINEL_GROUP
  type: json
