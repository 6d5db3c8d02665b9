import os
import django
from django.conf import settings

FIXED = os.environ.get("FIXED") == "1"
settings.configure(
    SECRET_KEY="test-only",
    ALLOWED_HOSTS=["*"],
    ROOT_URLCONF=__name__,
    USE_TZ=True,
    DEFAULT_AUTO_FIELD="django.db.models.AutoField",
    DATABASES={
        "default": {
            "ENGINE": "django.db.backends.mysql",
            "HOST": "db",
            "USER": "root",
            "NAME": "app",
            "ATOMIC_REQUESTS": True,
        }
    },
    LOGGING={
        "version": 1,
        "handlers": {"err": {"class": "logging.StreamHandler"}},
        "loggers": {"django.request": {"handlers": ["err"], "level": "ERROR"}},
    },
    MIDDLEWARE=[
        "django.middleware.common.CommonMiddleware",
        "django.middleware.csrf.CsrfViewMiddleware",
        "django.contrib.messages.middleware.MessageMiddleware",
    ],
    MESSAGE_STORAGE="django.contrib.messages.storage.cookie.CookieStorage",
)
django.setup()

from django.core.wsgi import get_wsgi_application
from django.db import connection, models, transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.views import View
from django.contrib import messages
from django.db import IntegrityError
from django.middleware.csrf import get_token
from django.shortcuts import redirect
from django.utils.html import format_html, format_html_join

PRICE = 25


class Voucher(models.Model):
    """Can be used once by one customer."""

    code = models.CharField(max_length=64, unique=True)
    discount = models.IntegerField()

    class Meta:
        app_label = "shop"

    def is_available(self):
        return not self.applications.exists()


class Basket(models.Model):
    status = models.CharField(max_length=16, default="Open")
    quantity = models.IntegerField(default=0)
    voucher = models.ForeignKey(Voucher, null=True, on_delete=models.PROTECT, db_constraint=False)

    class Meta:
        app_label = "shop"

    @property
    def total(self):
        return self.quantity * PRICE - (self.voucher.discount if self.voucher else 0)


class Order(models.Model):
    basket = models.OneToOneField(Basket, on_delete=models.PROTECT)
    email = models.CharField(max_length=200)
    total = models.IntegerField()

    class Meta:
        app_label = "shop"


class VoucherApplication(models.Model):
    voucher = models.ForeignKey(Voucher, related_name="applications", on_delete=models.PROTECT)
    order = models.ForeignKey(Order, on_delete=models.PROTECT)

    class Meta:
        app_label = "shop"


def page(request, title, *parts):
    notes = format_html_join("", '<div class="alert">{}</div>\n', ((m,) for m in messages.get_messages(request)))
    return HttpResponse(
        format_html(
            "<!doctype html>\n<title>{0}</title>\n<h1>{0}</h1>\n{1}{2}",
            title,
            notes,
            format_html_join("", "{}\n", zip(parts)),
        )
    )


def form(request, action, button, *fields):
    return format_html(
        '<form method="post" action="{}"><input type="hidden" name="csrfmiddlewaretoken" value="{}">{}<button>{}</button></form>',
        action,
        get_token(request),
        format_html_join("", '<input name="{}">', zip(fields)),
        button,
    )


def open_basket(request, lock=False):
    baskets = Basket.objects.select_for_update() if lock else Basket.objects
    return baskets.filter(pk=request.get_signed_cookie("open_basket", 0), status="Open").first()


def back_to_basket(request, text):
    messages.info(request, text)
    return redirect("/basket/")


class VoucherCreate(View):
    def get(self, request, error=""):
        return page(request, "Create voucher", error, form(request, request.path, "Save", "code", "discount"))

    def post(self, request):
        try:
            with transaction.atomic():
                voucher = Voucher.objects.create(code=request.POST["code"], discount=int(request.POST["discount"]))
        except IntegrityError:
            return self.get(request, "The voucher code is already in use")
        except (KeyError, ValueError):
            return self.get(request, "Enter a code and a discount")
        return redirect(f"/dashboard/vouchers/{voucher.pk}/")


def voucher_stats(request, pk):
    voucher = get_object_or_404(Voucher, pk=pk)
    orders = list(voucher.applications.order_by("pk").values_list("order_id", "order__email", "order__total"))
    return page(
        request,
        f"Voucher {voucher.code}",
        format_html("<p>Number of orders: {}</p>", len(orders)),
        format_html("<ul>{}</ul>", format_html_join("", "<li>Order {} by {}: {}.00</li>", orders)),
    )


def product(request):
    return page(request, "Mug", form(request, "/basket/add/", "Add to basket"))


def basket_summary(request):
    basket = open_basket(request)
    if not basket:
        return page(request, "Your basket is empty")
    return page(
        request,
        "Basket",
        format_html("<p>Total: {}.00</p>", basket.total),
        form(request, "/basket/vouchers/add/", "Add voucher", "code"),
        form(request, "/checkout/", "Place order", "email"),
    )


class BasketAdd(View):
    def post(self, request):
        basket = open_basket(request, lock=True) or Basket()
        basket.quantity += 1
        basket.save()
        response = redirect("/basket/")
        response.set_signed_cookie("open_basket", basket.pk)
        return response


class VoucherAdd(View):
    def post(self, request):
        basket = open_basket(request, lock=True)
        voucher = Voucher.objects.filter(code=request.POST.get("code", "")).first()
        if not basket or not voucher:
            return back_to_basket(request, "No voucher found")
        if not voucher.is_available():
            return back_to_basket(request, "This voucher has already been used")
        basket.voucher = voucher
        basket.save()
        return back_to_basket(request, "Voucher added to basket")


class Checkout(View):
    def post(self, request):
        basket = open_basket(request, lock=True)
        if not basket:
            return back_to_basket(request, "You need to add some items to your basket to checkout")
        voucher = basket.voucher
        if voucher and FIXED:
            voucher = Voucher.objects.select_for_update().get(pk=voucher.pk)
        if voucher and not voucher.is_available():
            basket.voucher = None
            basket.save()
            return back_to_basket(request, "This voucher has already been used")
        order = Order.objects.create(basket=basket, email=request.POST.get("email", ""), total=basket.total)
        if voucher:
            voucher.applications.create(order=order)
        basket.status = "Submitted"
        basket.save()
        return redirect(f"/checkout/thank-you/{order.pk}/")


def thank_you(request, pk):
    order = get_object_or_404(Order, pk=pk)
    return page(request, f"Order {order.pk}: confirmation", format_html("<p>Total: {}.00</p>", order.total))


urlpatterns = [
    path("dashboard/vouchers/create/", VoucherCreate.as_view()),
    path("dashboard/vouchers/<int:pk>/", voucher_stats),
    path("catalogue/mug/", product),
    path("basket/", basket_summary),
    path("basket/add/", BasketAdd.as_view()),
    path("basket/vouchers/add/", VoucherAdd.as_view()),
    path("checkout/", Checkout.as_view()),
    path("checkout/thank-you/<int:pk>/", thank_you),
]

with connection.schema_editor() as editor:
    for model in [Voucher, Basket, Order, VoucherApplication]:
        if model._meta.db_table not in connection.introspection.table_names():
            editor.create_model(model)
connection.close()
app = get_wsgi_application()
