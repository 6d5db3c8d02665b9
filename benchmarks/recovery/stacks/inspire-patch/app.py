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
            "CONN_MAX_AGE": 60,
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

FIELDS = ("workflow_type", "status", "data")


class Workflow(models.Model):
    workflow_type = models.CharField(max_length=30, default="AUTHOR_CREATE")
    status = models.CharField(max_length=30, default="running")
    data = models.JSONField(default=dict)
    updated_at = models.DateTimeField(auto_now=True)

    class Meta:
        app_label = "backoffice"

    def show(self):
        return {key: getattr(self, key) for key in ("id", *FIELDS, "updated_at")}


def validated(request):
    return {key: value for key, value in json.loads(request.body).items() if key in FIELDS}


class Workflows(View):
    def post(self, request):
        return JsonResponse(Workflow.objects.create(**validated(request)).show(), status=201)


class WorkflowDetail(View):
    def get(self, request, pk):
        return JsonResponse(get_object_or_404(Workflow, pk=pk).show())

    def patch(self, request, pk):
        if FIXED:
            with transaction.atomic():
                return self.update(request, get_object_or_404(Workflow.objects.select_for_update(), pk=pk))
        return self.update(request, get_object_or_404(Workflow, pk=pk))

    def update(self, request, workflow):
        for key, value in validated(request).items():
            setattr(workflow, key, value)
        workflow.save()
        return JsonResponse(workflow.show())

    def delete(self, request, pk):
        deleted, _ = Workflow.objects.filter(pk=pk).delete()
        return HttpResponse(status=204 if deleted else 404)


urlpatterns = [
    path("api/workflows/authors/", Workflows.as_view()),
    path("api/workflows/authors/<int:pk>/", WorkflowDetail.as_view()),
]

with connection.schema_editor() as editor:
    for model in [Workflow]:
        if model._meta.db_table not in connection.introspection.table_names():
            editor.create_model(model)
connection.close()
app = get_wsgi_application()
