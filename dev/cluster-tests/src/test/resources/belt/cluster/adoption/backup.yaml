services:
  web:
    volumes:
      - {type: bind, source: ./uploads, target: /www/uploads, x-belt: {backup: {repository: /srv/backups, password: password}}}
secrets:
  password: {file: ./password}
