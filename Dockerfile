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
COPY --from=build /src/build/packages/*.deb /packages/
RUN apt-get update \
  && apt-get install -y --no-install-recommends ca-certificates iproute2 systemd-standalone-sysusers /packages/*.deb \
  && rm -rf /packages /var/lib/apt/lists/* \
  # The user of the image could not read the one that the package creates.
  && rm -f /etc/votequorum-exporter/config.yml \
  && install -d -o 61183 -g 61183 /var/lib/votequorum-exporter /run/votequorum-exporter
# Not every runtime lets a process find out that it is in a container.
ENV container=oci
# corosync knows its clients by their user ID on the host. No distribution assigns this one.
USER 61183:61183
VOLUME ["/var/lib/votequorum-exporter", "/run/votequorum-exporter"]
EXPOSE 10064
ENTRYPOINT ["votequorum-exporter"]
