# The exporter beside a corosync on this host. corosync must first allow its user ID: see docs/container.md.
services:
  votequorum-exporter:
    build: .
    image: votequorum-exporter
    container_name: votequorum-exporter
    restart: always
    # corosync's sockets belong to the host's network.
    network_mode: host
    # corosync checks the user ID, so it must not be remapped.
    userns_mode: host
    read_only: true
    cap_drop: [ALL]
    security_opt: [no-new-privileges, label=disable]
    mem_limit: 128m
    # Never mount /run/corosync.pid. If it is missing, Docker creates a folder in its place, and corosync cannot start.
    volumes:
      # corosync's answers come through these files. "ipc: host" shares them too, but podman-compose 1.0.3 ignores it.
      - /dev/shm:/dev/shm
      - journal:/var/lib/votequorum-exporter
      - /etc/votequorum-exporter:/etc/votequorum-exporter:ro

volumes:
  journal:
    name: votequorum-exporter
