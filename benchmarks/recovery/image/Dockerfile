FROM debian:bookworm-slim
RUN mkdir -p /usr/share/man/man1 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get -o Dpkg::Options::=--force-unsafe-io install -y --no-install-recommends \
    curl gunicorn mariadb-server nginx nodejs openjdk-17-jre-headless postgresql rabbitmq-server redis-server \
    libatomic1 openssl php-cli php-curl php-pgsql python3-psycopg2 \
    python3-django python3-flask python3-msrest python3-mysqldb python3-requests ruby-bunny ruby-webrick \
 && rm -rf /var/lib/apt/lists/*
RUN printf 'host all all all trust\nlocal all all trust\n' >/etc/postgresql/15/main/pg_hba.conf \
 && printf "listen_addresses='*'\nssl=off\n" >>/etc/postgresql/15/main/postgresql.conf
RUN mkdir /tls && openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=provider \
    -addext subjectAltName=DNS:provider -keyout /tls/key.pem -out /tls/cert.pem
COPY node_modules /node_modules
COPY items-server.js /node_modules/
COPY java /java
COPY current /current
# These two come from the machine that builds the image, so they may lack a library here.
RUN /current/jre/bin/java --version && /current/bin/node --version
