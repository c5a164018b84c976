# Each stage that follows "servers" is pushed under its name. Like Docker's official images, the databases declare a volume,
# start as root, take ownership of their data directory and then drop their privileges.
FROM scratch AS base
ADD base.tar /
COPY --chmod=755 serve idle entrypoint.sh /usr/local/bin/
COPY nginx.conf /etc/nginx/
COPY php-fpm.conf /etc/
ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin

FROM base AS servers
ADD servers.tar /

FROM base AS python
CMD ["idle"]

FROM base AS nginx
COPY <<END /etc/nginx/conf.d/default.conf
server { listen 80; root /usr/share/nginx/html; }
END
COPY <<END /usr/share/nginx/html/from-image.html
A bind mount hides this file.
END
EXPOSE 80
CMD ["nginx"]

FROM base AS redis
VOLUME /var/lib/redis
WORKDIR /var/lib/redis
ENTRYPOINT ["entrypoint.sh"]
CMD ["redis-server"]

FROM servers AS postgres
ENV PGDATA=/var/lib/postgresql/data
VOLUME /var/lib/postgresql/data
STOPSIGNAL SIGINT
ENTRYPOINT ["entrypoint.sh"]
CMD ["postgres"]

FROM servers AS mariadb
VOLUME /var/lib/mysql
ENTRYPOINT ["entrypoint.sh"]
CMD ["mariadbd"]

FROM servers AS php
CMD ["php-fpm", "-F", "-y", "/etc/php-fpm.conf", "-d", "extension=mysqlnd", "-d", "extension=mysqli"]

FROM servers AS node
CMD ["node"]
