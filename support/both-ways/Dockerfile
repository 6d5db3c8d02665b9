FROM debian:bookworm-slim
RUN mkdir -p /usr/share/man/man1 && apt-get update && apt-get install -y --no-install-recommends default-jdk-headless
COPY Web.java /app/
RUN javac /app/Web.java
ARG TTL
RUN echo "networkaddress.cache.ttl=$TTL" >>/etc/java-17-openjdk/security/java.security
