"""
A Django site that starts a canvas on the cluster and shows how far it is. Run it with: python web.py runserver

It needs Celery and nothing else: no Kubernetes client and no other package.
"""

from celery import chain, group, states
from django.conf import settings
from django.core.management import execute_from_command_line
from django.http import HttpResponse, JsonResponse
from django.urls import path

from tasks import app, evaluate, load, preprocess, train

PAGE = """<!doctype html>
<title>Training</title>
<button onclick="start()">Train a model</button> <progress id="bar" value="0"></progress> <output id="state"></output>
<script>
  const show = ({ state, done, total, result }) => {
    document.getElementById('state').value = result ? `${state}: ${JSON.stringify(result)}` : state;
    const bar = document.getElementById('bar');
    if (total) Object.assign(bar, { max: total, value: done });
    if (state === 'SUCCESS') bar.value = bar.max;
  };
  async function start() {
    const { id } = await (await fetch('/start', { method: 'POST' })).json();
    const timer = setInterval(async () => {
      const run = await (await fetch(`/runs/${id}`)).json();
      show(run);
      if (run.ready) clearInterval(timer);
    }, 500);
  }
</script>
"""


def index(request):
    return HttpResponse(PAGE)


def training():
    return chain(load.s(200), group(preprocess.s(part) for part in range(4)), train.s(), evaluate.s())


def start(request):
    """Sends the canvas to the TaskQueue for canvases. The operator makes a Workflow from it."""
    result = app.send_task("arpeggio.run", [training()], queue="workflows")
    return JsonResponse({"id": result.id})


def show(request, id):
    """While the canvas runs, `info` is `{"done": 3, "total": 7}`. Then it is the result, or the exception."""
    # One read: between `AsyncResult.state` and `AsyncResult.info` the canvas could end.
    stored = app.backend.get_task_meta(str(id))
    state, info = stored["status"], stored["result"]
    if state == "PROGRESS":
        return JsonResponse({"state": state, "ready": False, "done": info["done"], "total": info["total"]})
    result = str(info) if isinstance(info, Exception) else info
    return JsonResponse({"state": state, "ready": state in states.READY_STATES, "result": result})


urlpatterns = [path("", index), path("start", start), path("runs/<uuid:id>", show)]

if __name__ == "__main__":
    settings.configure(ROOT_URLCONF=__name__, DEBUG=True, SECRET_KEY="only for this example", ALLOWED_HOSTS=["*"])
    execute_from_command_line()
