# For "promtool test rules". One value a minute; _ is a scrape that failed.
rule_files: [../../../../../../../../helm/roster/monitoring/rules.yaml]
tests:
  - name: a failure before the first scrape is seen, and forgotten after the window
    interval: 1m
    input_series:
      - {series: 'roster_audit_omitted_total{job="roster", instance="a"}', values: 1x30}
      - {series: 'process_uptime_seconds{job="roster", instance="a"}', values: 30+60x30}
    promql_expr_test:
      - &fires
        expr: count(ALERTS{alertname="RosterAuditIncomplete", alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: "{}", value: 1}]
      - {expr: 'ALERTS{instance="a"}', eval_time: 20m, exp_samples: []}

  - name: a failure after a restart is seen although the counter is what it was before
    interval: 1m
    input_series:
      - {series: 'roster_audit_omitted_total{job="roster", instance="a"}', values: 1x15}
      - {series: 'process_uptime_seconds{job="roster", instance="a"}', values: 9000+60x7 30+60x7}
    promql_expr_test:
      - {expr: 'ALERTS{instance="a"}', eval_time: 7m, exp_samples: []}
      - *fires

  - name: an old failure is no news when Prometheus comes back
    interval: 1m
    input_series:
      - {series: 'roster_audit_omitted_total{job="roster", instance="a"}', values: 3x4 _x20 3x10}
      - {series: 'process_uptime_seconds{job="roster", instance="a"}', values: 9000+60x4 _x20 10500+60x10}
    promql_expr_test:
      - {expr: 'ALERTS{instance="a"}', eval_time: 27m, exp_samples: []}

  - name: nor when a member of the same name starts in another cluster
    interval: 1m
    input_series:
      - {series: 'roster_audit_unsent_total{job="roster", namespace="old", instance="a", outlet="file"}', values: 3x5}
      - {series: 'process_uptime_seconds{job="roster", namespace="old", instance="a"}', values: 9000+60x5}
      - {series: 'roster_audit_unsent_total{job="roster", namespace="new", instance="a", outlet="file"}', values: 3x5}
      - {series: 'process_uptime_seconds{job="roster", namespace="new", instance="a"}', values: 30+60x5}
    promql_expr_test:
      - expr: count by (namespace) (ALERTS{instance="a"})
        eval_time: 3m
        exp_samples: [{labels: '{namespace="new"}', value: 1}]

  - name: a member stays behind whoever leads
    interval: 1m
    input_series:
      - {series: 'roster_cluster_lag{job="roster", instance="a", pod="a", member="c"}', values: 5000x5 stale}
      - {series: 'roster_cluster_lag{job="roster", instance="b", pod="b", member="c"}', values: _x6 5000x6}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RosterMemberBehind", alertstate="firing", member="c"})
        eval_time: 11m
        exp_samples: [{labels: "{}", value: 1}]

  - name: a member that lacks a few entries is behind only if it is stalled
    interval: 1m
    input_series:
      - {series: 'roster_cluster_lag{job="roster", instance="a", pod="a", member="b"}', values: 3x12}
      - {series: 'roster_cluster_lag{job="roster", instance="a", pod="a", member="c"}', values: 3x12}
      - {series: 'roster_cluster_stalled{job="roster", instance="a", pod="a", member="b"}', values: 0x12}
      - {series: 'roster_cluster_stalled{job="roster", instance="a", pod="a", member="c"}', values: 1x12}
      - {series: 'roster_cluster_stalled{job="roster", instance="c", pod="c", member="c"}', values: 0x12}
    promql_expr_test:
      - expr: count by (member) (ALERTS{alertname="RosterMemberBehind", alertstate="firing"})
        eval_time: 11m
        exp_samples: [{labels: '{member="c"}', value: 1}]

  - name: a restart for an upgrade wakes nobody, a member that is never down for long does
    interval: 1m
    input_series:
      - {series: 'up{job="roster", instance="a"}', values: 1x2 0 1x6 0 1 0 1x3}
      - {series: 'process_start_time_seconds{job="roster", instance="a"}', values: 0x2 _ 200x6 _ 700 _ 800x3}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertstate="firing"}[10m])', eval_time: 10m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: [{labels: '{alertname="RosterMemberRestarts"}', value: 1}]

  - name: a controller is down unless one replica both leads and reaches Roster
    interval: 1m
    input_series:
      - {series: 'up{job="roster-controller", instance="a"}', values: 1x30}
      - {series: 'roster_controller_leader{job="roster-controller", instance="a"}', values: 1x30}
      - {series: 'roster_controller_connected{job="roster-controller", instance="a"}', values: 1x10 0x19}
      - {series: 'up{job="roster-controller", instance="b"}', values: 0x30}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="RosterControllerDown"}', eval_time: 10m, exp_samples: []}
      - expr: count(ALERTS{alertname="RosterControllerDown", alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: "{}", value: 1}]

  - name: a controller of 0.2.0, which does not say whether it reaches Roster, is down only without a leader
    interval: 1m
    input_series:
      - {series: 'up{job="roster-controller", instance="a"}', values: 1x30}
      - {series: 'roster_controller_leader{job="roster-controller", instance="a"}', values: 1x10 0x19}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="RosterControllerDown"}', eval_time: 10m, exp_samples: []}
      - expr: count(ALERTS{alertname="RosterControllerDown", alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: "{}", value: 1}]
