# Scrapes the machines of docs/operating/install.md. Put alerts.yml beside this file, and change the host names.
global: {scrape_interval: 15s, evaluation_interval: 15s}
rule_files: [alerts.yml]
# alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager:9093']}]}]}
scrape_configs:
- {job_name: lockstep-node, static_configs: [{targets: ['node0:20006', 'node1:20006', 'node2:20006']}]}
- {job_name: lockstep-gateway, static_configs: [{targets: ['gateway:3001']}]}
- {job_name: lockstep-bridge, static_configs: [{targets: ['bridge:3011']}]}
# With the order-by-order feeds:
# - {job_name: lockstep-feed, static_configs: [{targets: ['feed-a:20008', 'feed-b:20008']}]}
# With a standby site:
# - {job_name: lockstep-standby, static_configs: [{targets: ['standby:20306']}]}
