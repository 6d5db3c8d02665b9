import json, os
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
            "CONN_MAX_AGE": 0,
        }
    },
    LOGGING={
        "version": 1,
        "handlers": {"err": {"class": "logging.StreamHandler"}},
        "loggers": {"django.request": {"handlers": ["err"], "level": "ERROR"}},
    },
    MIDDLEWARE=["django.middleware.common.CommonMiddleware"],
)
django.setup()

from django.core.wsgi import get_wsgi_application
from django.db import connection, models, transaction
from django.http import HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.views import View


class Tag(models.Model):
    name = models.CharField(max_length=100, unique=True)

    class Meta:
        app_label = "blog"


class Article(models.Model):
    title = models.CharField(max_length=200)

    class Meta:
        app_label = "blog"

    def add_tags(self, names):
        tags = list(Tag.objects.filter(name__in=names))
        for name in sorted(names - {tag.name for tag in tags}):
            tags.append(Tag.objects.get_or_create(name=name)[0] if FIXED else Tag.objects.create(name=name))
        for tag in tags:
            TaggedItem.objects.get_or_create(tag=tag, object_id=self.pk)

    def show(self):
        tags = TaggedItem.objects.filter(object_id=self.pk).values_list("tag__name", flat=True)
        return {"id": self.pk, "title": self.title, "tags": sorted(tags)}


class TaggedItem(models.Model):
    tag = models.ForeignKey(Tag, on_delete=models.CASCADE)
    object_id = models.IntegerField(db_index=True)

    class Meta:
        app_label = "blog"


class Articles(View):
    def get(self, request):
        ids = TaggedItem.objects.filter(tag__name=request.GET.get("tag", "")).values("object_id")
        return JsonResponse({"results": list(Article.objects.filter(pk__in=ids).order_by("pk").values("id", "title"))})

    def post(self, request):
        body = json.loads(request.body)
        if not body.get("title"):
            return JsonResponse({"title": ["This field is required."]}, status=400)
        with transaction.atomic():
            article = Article.objects.create(title=body["title"])
            article.add_tags({name.lower() for name in body.get("tags", [])})
            return JsonResponse(article.show(), status=201)


class ArticleDetail(View):
    def get(self, request, pk):
        return JsonResponse(get_object_or_404(Article, pk=pk).show())

    @transaction.atomic
    def delete(self, request, pk):
        deleted, _ = Article.objects.filter(pk=pk).delete()
        TaggedItem.objects.filter(object_id=pk).delete()
        return HttpResponse(status=204 if deleted else 404)


urlpatterns = [path("articles/", Articles.as_view()), path("articles/<int:pk>/", ArticleDetail.as_view())]

with connection.schema_editor() as editor:
    for model in [Tag, Article, TaggedItem]:
        if model._meta.db_table not in connection.introspection.table_names():
            editor.create_model(model)
connection.close()
app = get_wsgi_application()
