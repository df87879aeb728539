# The exporter beside a corosync on this host. corosync must first allow its user ID: see docs/container.md.
services:
  votequorum-exporter:
    build: .
    image: votequorum-exporter
    # Compose builds the image if it is missing. Anybody could publish one of that name on Docker Hub.
    pull_policy: never
    container_name: votequorum-exporter
    restart: always
    # corosync's sockets belong to the host's network, and its answers come through the host's /dev/shm.
    network_mode: host
    ipc: host
    # corosync checks the user ID, so it must not be remapped.
    userns_mode: host
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges, label=disable]
    mem_limit: 128m
    # Never mount /run/corosync.pid. If it is missing, Docker creates a folder in its place, and corosync cannot start.
    volumes:
      - journal:/var/lib/votequorum-exporter
      - /etc/votequorum-exporter:/etc/votequorum-exporter:ro

volumes:
  journal:
    name: votequorum-exporter
