name: Something is wrong
description: A wrong value, message or answer, or an alert that is missing or false
body:
  - type: markdown
    attributes:
      value: The output below contains the names and addresses of your nodes. Replace them if they are confidential, and leave out the URLs of receivers.
  - type: textarea
    id: what
    attributes:
      label: What happened in the cluster, what did the exporter say, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: Your distribution, and the output of `votequorum-exporter --version` and `corosync -v`
      render: text
    validations:
      required: true
  - type: textarea
    id: doctor
    attributes:
      label: Output of `votequorum-exporter doctor`, as root
      render: text
  - type: textarea
    id: why
    attributes:
      label: Output of `votequorum-exporter why --json`
      description: If it is about an incident. Add `--since=7d` for an older one.
      render: json
