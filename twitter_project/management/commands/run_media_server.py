from twitter_project.management.commands import run_live_server


class Command(run_live_server.Command):
    help = (
        "Takes uploads and sends pictures and videos until SIGTERM or Ctrl-C. Unlike `serve`, it "
        "has further threads for uploads, and a slow download occupies none."
    )
