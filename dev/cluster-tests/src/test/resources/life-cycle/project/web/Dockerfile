FROM scratch
ADD root.tar /
CMD ["sh", "/www/serve.sh"]
COPY www /www
