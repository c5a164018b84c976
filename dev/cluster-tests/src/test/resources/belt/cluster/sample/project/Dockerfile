FROM busybox
RUN wget -q http://downloads.test/psql.tar.gz && tar -xzf psql.tar.gz && rm psql.tar.gz
COPY --chmod=755 visit.sh /www/cgi-bin/visit
STOPSIGNAL SIGKILL
CMD ["httpd", "-f", "-h", "/www"]
