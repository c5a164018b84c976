FROM scratch
ADD root.tar /
ENV PGDATA=/var/lib/postgresql/data
USER postgres
STOPSIGNAL SIGINT
CMD ["sh", "/entrypoint.sh"]
