# Whom votequorum-exporter notifies. Use the same file on all nodes. After a change, run:
#   systemctl reload votequorum-exporter && votequorum-exporter test-alert
# All settings: /usr/share/doc/votequorum-exporter/docs/reference/config-file.md

# Every Alertmanager, without a load balancer.
#alertmanagers: [url: "http://am1.example.com:9093", url: "http://am2.example.com:9093"]

# A dead man's switch, which also notices when the whole cluster is down.
#heartbeats: [url: "https://hc-ping.com/YOUR-UUID"]

# Phone, chat or mailbox: ntfy, Gotify, Slack, Discord, Telegram or SMTP.
# The terms of ntfy.sh forbid it as the only or main way for critical alerts.
notify:
#  - url: https://ntfy.sh/YOUR-TOPIC
#  - url: ntfy+https://ntfy.example.com/YOUR-TOPIC
#  - url: smtp://localhost?to=root
