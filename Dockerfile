# The container image; see docs/operate/kubernetes.md. resources/build-image.sh builds the same image without a daemon:
# it runs the same two scripts, and reads the image's configuration from the last stage of this file.
ARG BASE=debian:bookworm-slim

FROM ${BASE} AS build
WORKDIR /source
COPY resources/install.sh resources/packages.build resources/
RUN . resources/install.sh && install_packages binutils npm $(packages_of resources/packages.build)
COPY . .
RUN . resources/install.sh && build_node && sh resources/image/collect-files.sh build/release/server /image

FROM ${BASE}
COPY resources/image/prepare-base.sh resources/packages/run resources/packages/image /setup/
RUN sh /setup/prepare-base.sh
COPY --from=build /image/ /

LABEL org.opencontainers.image.title="Metrics Dashboard"
ENV PATH=/usr/share/grafana/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    LANG=C.UTF-8 \
    GF_PATHS_CONFIG=/etc/grafana/grafana.ini \
    GF_PATHS_DATA=/var/lib/grafana \
    GF_PATHS_HOME=/usr/share/grafana \
    GF_PATHS_LOGS=/var/log/grafana \
    GF_PATHS_PLUGINS=/var/lib/grafana/plugins \
    GF_PATHS_PROVISIONING=/etc/grafana/provisioning \
    GF_PROVISIONING_ACCEPT_OUTVOTED_RELOAD=true
WORKDIR /usr/share/grafana
USER 472
EXPOSE 3000/tcp
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --retries=3 CMD ["/usr/bin/metrics-dashboard-health"]
ENTRYPOINT ["/run.sh"]
