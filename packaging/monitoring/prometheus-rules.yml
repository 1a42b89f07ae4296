# Alert rules for muster's metrics; see alerts.md in the manual.
# Scrape every node in a job named "muster", and give the nodes of each cluster the label "cluster".
# All nodes report on the whole cluster, so most rules make one alert of their reports.
groups:
  - name: muster
    rules:
      - alert: MusterClusterUnreachable
        expr: max by (cluster) (up{job="muster"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No node of cluster {{ $labels.cluster }} answers
          description: Check the power and the network of its nodes, and whether pcsd runs.

      - alert: MusterNodeUnreachable
        expr: up{job="muster"} == 0 and on (cluster) max by (cluster) (up{job="muster"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} of cluster {{ $labels.cluster }} does not answer"
          description: Run 'muster status' on another node.

      - alert: MusterNoQuorum
        expr: |
          max by (cluster) (ha_cluster_corosync_quorate{job="muster"} or muster_health * 0) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No node of cluster {{ $labels.cluster }} has quorum
          description: Start the cluster, or bring the missing nodes or their network back.

      # What is down only because of another fault is a part of the finding about that fault.
      - alert: MusterResourceDown
        expr: |
          max by (cluster, resource) (label_replace(
            muster_finding{severity="critical", kind=~"not-running|not-promoted"}, "resource", "$1", "subject", "(.*)"))
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.resource }} of cluster {{ $labels.cluster }} is down"
          description: "'pcs resource explain' with the resource's name says why."

      # The rules above cover a resource that is down, and a node that is stopped or without quorum.
      - alert: MusterCriticalFinding
        expr: |
          max by (cluster, kind, subject) (muster_finding{severity="critical", kind!~"stopped|no-quorum|not-running|not-promoted"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $labels.kind }} {{ $labels.subject }}"
          description: "'muster status' says what is wrong and what to do."

      - alert: MusterWarningFinding
        expr: max by (cluster, kind, subject) (muster_finding{severity="warning"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $labels.kind }} {{ $labels.subject }}"
          description: "'muster status' says what is wrong and what to do."

      - alert: MusterNodeFenced
        expr: |
          time() - max by (cluster, node) (muster_fencing_last_timestamp_seconds{state="success", action!="on"}) < 900
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of cluster {{ $labels.cluster }} was fenced"
          description: "'muster incident timeline' says why."

      - alert: MusterResourceFlapping
        expr: max by (cluster, resource) (increase(muster_resource_outages_total[1h])) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.resource }} of cluster {{ $labels.cluster }} went down more than five times in an hour"
          description: "'muster incident timeline' says why."
