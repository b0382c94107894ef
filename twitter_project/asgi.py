"""The application for ASGI servers. `manage.py serve` chooses the number of threads."""

from twitter_project.server.asgi_handler import Handler
from twitter_project.wsgi import application as wsgi_application

application = Handler(wsgi_application, threads=4)
