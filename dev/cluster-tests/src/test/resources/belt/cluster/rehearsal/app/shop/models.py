from django.db import models


class Order(models.Model):
    email = models.TextField()


class Invoice(models.Model):
    scan = models.BinaryField()
