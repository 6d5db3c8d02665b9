FROM debian:bookworm-slim AS servers
RUN apt-get update \
    && apt-get install -y --no-install-recommends python3-minimal \
    && rm -rf /var/lib/apt/lists/*
COPY counter.py shop.py /app/

FROM debian:bookworm-slim AS tests
COPY tests /opt/antithesis/test/v1
CMD ["/opt/antithesis/test/v1/tickets/helper_setup"]
