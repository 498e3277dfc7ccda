import os

SECRET_KEY = os.environ['SHOP_SECRET']
INSTALLED_APPS = ['django_celery_results', 'shop']
DATABASES = {'default': {'ENGINE': 'django.db.backends.sqlite3', 'NAME': '/tmp/shop.sqlite3'}}
CELERY_RESULT_BACKEND = 'django-db'
CELERY_TASK_DEFAULT_QUEUE = 'site'
