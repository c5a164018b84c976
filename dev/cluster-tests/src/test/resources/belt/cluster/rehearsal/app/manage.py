import os

from django.conf import settings
from django.core.management import execute_from_command_line

settings.configure(
    SECRET_KEY="example",
    ALLOWED_HOSTS=[os.environ["SITE"], "127.0.0.1"],
    MIDDLEWARE=["django.middleware.common.CommonMiddleware"],
    INSTALLED_APPS=["shop"],
    ROOT_URLCONF="shop.urls",
    TIME_ZONE="UTC",
    USE_I18N=False,
    DEFAULT_AUTO_FIELD="django.db.models.AutoField",
    DATABASES={
        "default": {
            "ENGINE": "django.db.backends.postgresql",
            "HOST": "db",
            "NAME": "postgres",
            "USER": "postgres",
            "PASSWORD": os.environ["DB_PASSWORD"],
        }
    },
)
execute_from_command_line()
