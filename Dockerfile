# Builds the Debian package, and installs it on a Debian without build tools: docker build -t votequorum-exporter .

# Only packages from Debian 12 suit all distributions of docs/platforms.md. Its own Node.js is too old for the build.
FROM docker.io/library/node:22-bookworm-slim AS build
WORKDIR /src
COPY . .
RUN npm run package

# Only writes the packages out, with BuildKit or Podman: docker build --target packages --output build/packages .
FROM scratch AS packages
COPY --from=build /src/build/packages/ /

# The image comes last, which makes it the default target.
FROM docker.io/library/debian:13-slim
LABEL org.opencontainers.image.title="votequorum-exporter" \
  org.opencontainers.image.description="Prometheus exporter and alerting sidecar for corosync's votequorum" \
  org.opencontainers.image.licenses="Apache-2.0" \
  org.opencontainers.image.base.name="docker.io/library/debian:13-slim"
COPY --from=build /src/build/packages/*.deb /packages/
# corosync knows its clients by their user ID on the host, and no distribution assigns 61183. The package keeps a user that
# exists already.
RUN apt-get update \
  && apt-get install -y --no-install-recommends ca-certificates iproute2 systemd-standalone-sysusers \
  && systemd-sysusers --inline 'u votequorum-exporter 61183 - /var/lib/votequorum-exporter' \
  # The slim base drops all documentation, but --help and the log refer to the manual.
  && apt-get install -y --no-install-recommends -o 'DPkg::Options::=--path-include=/usr/share/doc/votequorum-exporter/*' /packages/*.deb \
  && rm -rf /packages /var/lib/apt/lists/* \
  # A container gets its configuration from a mount, and its flags from its command line.
  && rm /etc/votequorum-exporter/config.yml /etc/default/votequorum-exporter \
  && install -d -o 61183 -g 61183 /var/lib/votequorum-exporter /run/votequorum-exporter
# Not every runtime lets a process find out that it is in a container.
ENV container=oci
# The control socket lies beside the journal, because nothing else is writable with --read-only.
ENV RUNTIME_DIRECTORY=/var/lib/votequorum-exporter
USER 61183:61183
VOLUME /var/lib/votequorum-exporter
EXPOSE 10064
ENTRYPOINT ["votequorum-exporter"]
