from django.http import HttpResponse
from django.urls import path

from shop.models import Order


def orders(request):
    return HttpResponse(" ".join(each.email for each in Order.objects.order_by("id")))


def order(request, email):
    return HttpResponse(str(Order.objects.create(email=email).id))


urlpatterns = [path("", orders), path("order/<email>", order)]
