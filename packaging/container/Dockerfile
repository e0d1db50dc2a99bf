# Build it in the repository's root:
#   docker build -f packaging/container/Dockerfile -t gossipod .
FROM gcc:16-trixie AS build
RUN apt-get update && apt-get install -y --no-install-recommends pipx \
 && pipx install --global 'cmake>=4.4'
WORKDIR /src
COPY tools/deps.sh tools/
RUN tools/deps.sh build
COPY . .
RUN cmake --preset release -DGOSSIPOD_EXAMPLES=OFF -DGOSSIPOD_STATIC_RUNTIME=ON \
 && cmake --build build/release --target gossipod_command --parallel "$(nproc)" \
 && install -s build/release/bin/gossipod /gossipod
# Lists the packages of the shared libraries that the program needs.
RUN objdump -p /gossipod | awk '/NEEDED/ {print "*/" $2}' | xargs dpkg -S \
  | grep -v '^diversion ' | cut -d: -f1 | sort -u >/packages

FROM debian:trixie-slim
COPY --from=build /packages /tmp/packages
RUN apt-get update && xargs -a /tmp/packages apt-get install -y --no-install-recommends \
 && rm -rf /tmp/packages /var/lib/apt/lists/*
COPY --from=build /gossipod /usr/local/bin/gossipod
RUN install -d -o 10001 -g 10001 /var/lib/gossipod
# A number, so that Kubernetes can verify runAsNonRoot.
USER 10001:10001
WORKDIR /var/lib/gossipod
# For HTTPS checks: mount the trusted certificates there.
ENV SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt
EXPOSE 7946/tcp 7946/udp
ENTRYPOINT ["gossipod"]
CMD ["agent"]
