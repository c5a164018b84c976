FROM django
COPY . /app
WORKDIR /app
CMD ["python3", "manage.py", "runserver", "--noreload", "0.0.0.0:8000"]
