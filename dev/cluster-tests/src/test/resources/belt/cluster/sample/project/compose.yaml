name: visits
services:
  db:
    image: postgres:15
    environment:
      POSTGRES_PASSWORD: example
    volumes:
      - data:/var/lib/postgresql/data
  web:
    build: .
    environment:
      DATABASE_URL: postgresql://postgres:example@db/postgres
    ports:
      - "8080:80"
    depends_on:
      - db
volumes:
  data:
