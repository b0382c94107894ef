import argparse
import os
import shlex
import sys
from os import environ  # noqa: TID251 the command runs before the settings, and chooses them
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError

from common import command_options as types
from common.errors import one_line
from twitter_project import command_line, env_file, folders
from twitter_project.installing import (
    administrator,
    compose,
    existing,
    new_files,
    servers,
    system_files,
    variables,
)
from twitter_project.installing.questions import Questions
from upkeep import data_lock, machine
from upkeep.program import PROGRAM


class Command(BaseCommand):
    requires_system_checks = ()  # there are no settings yet
    help = (
        "Installs a site on one server: writes .env, migrates, collects static files, writes the "
        "systemd units and Caddy's configuration to etc/, and creates the first administrator. "
        "At a terminal it asks for missing values. Otherwise it reads the passwords from "
        "DJANGO_SUPERUSER_PASSWORD and EMAIL_PASSWORD. It overwrites no file, and can run again."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        defaults = variables.DEFAULT_URLS
        for flag, text in {
            "--domain": "the site's domain, such as example.com",
            "--site-name": "the name in pages and mails (the domain)",
            "--languages": "the pages' languages, with the main one first, such as de,fr (en)",
            "--email-url": "the mail server, such as smtp+tls://USER@mail.example.com, or none",
            "--email-from": "the sender of mails (microblog@DOMAIN)",
            "--admin-username": "the first administrator's username",
            "--admin-email": "the first administrator's e-mail address",
            "--database-url": f"an empty database (DATABASE_URL, or {defaults['DATABASE_URL']})",
            "--redis-url": f"an empty Redis database (REDIS_URL, or {defaults['REDIS_URL']})",
        }.items():
            parser.add_argument(flag, help=text)
        parser.add_argument(
            "--members-only",
            action=argparse.BooleanOptionalAction,
            help="let only members read the site (the default, unless the site federates)",
        )
        parser.add_argument(
            "--federation",
            metavar="MODE",
            help="let people on other servers follow: open, listed or off; with the first two, "
            "the domain can never change (asked at a terminal, otherwise off)",
        )
        parser.add_argument(
            "--port", type=types.port, help="the site's port on loopback (PORT, or 8000)"
        )
        parser.add_argument(
            "--compose",
            action="store_true",
            help="in a container of deploy/one-server/compose.yaml: write a Caddyfile for that "
            "file's site beside .env, and no systemd units",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if environ.get("ENV_FILE") == "":
            raise CommandError("ENV_FILE: is empty; unset it, or name the file to write")
        questions = Questions(options, dict(environ), bool(sys.stdin and sys.stdin.isatty()))
        if options["compose"]:
            compose.check(questions)
        file = env_file.path().absolute()
        existing.check_owner(file.parent)
        if (data := folders.find_data_folder()).exists():
            existing.check_owner(data)
        admin = self._resume(file, questions) if file.exists() else self._begin(file, questions)
        try:
            self._prepare_data()
            write_files = self._write_for_compose if options["compose"] else self._write_for_systemd
            start_steps = write_files(file)
        except OSError as error:
            raise CommandError(f"{one_line(error)}; correct that, and run init again") from None
        self._finish(start_steps, admin)

    def _prepare_data(self) -> None:
        """Prepares the folders, the database and the static files. Each step can be repeated."""
        for folder in (settings.DATA_DIR, settings.MEDIA_ROOT):
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if note := servers.turn_off_snapshots():
            self.stdout.write(note)
        servers.drop_lost_sites_keys()
        self.stdout.write("Migrating the database ...")
        call_command("migrate_databases", verbosity=0)
        self.stdout.write("Collecting static files ...")
        call_command("collectstatic", interactive=False, verbosity=0)

    def _write_for_systemd(self, file: Path) -> str:
        """Writes the units and the Caddyfile. Returns the steps that start the site."""
        installation = _describe_installation(file)
        for name, text in system_files.render(installation).items():
            self._write(installation.etc / name, text)
            # The copy keeps the modes, so that root's umask cannot hide the Caddyfile from Caddy.
            # It also gives them to the folders in /etc, so these must have Debian's mode.
            for folder in Path(name).parents:
                (installation.etc / folder).chmod(0o755)
        etc = shlex.quote(str(installation.etc))
        return (
            "To start the site behind Caddy, run as root:\n"
            f"  cp --recursive --backup --preserve=mode {etc}/* /etc\n"
            "  systemctl enable --now microblog\n"
            "  systemctl restart caddy"
        )

    def _write_for_compose(self, file: Path) -> str:
        """Writes the Caddyfile. Returns the steps that start the site."""
        self._write(file.parent / compose.CADDYFILE, compose.render_caddyfile(_list_domains(file)))
        return compose.START_STEPS

    def _begin(self, file: Path, questions: Questions) -> administrator.Administrator:
        """Checks the input and the servers, and only then writes `.env`."""
        existing.check_shell(environ, {})
        data = folders.find_data_folder()
        existing.check_no_data(data, Path(environ.get("MEDIA_DIR") or data / "media"))
        site_variables = variables.ask(questions)
        text = env_file.render(site_variables)

        environ.update({"EMAIL_URL": "", "EMAIL_FROM": ""} | site_variables)
        command_line.set_up()
        admin = administrator.ask(questions)  # the settings have the rules for its password
        data_lock.lock_shared()
        servers.check_database(must_be_empty=True)
        servers.check_redis(must_be_empty=True)
        if "EMAIL_URL" in site_variables:
            servers.check_mail_server()

        file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)  # it may be the data folder
        if not new_files.create(file, text, mode=0o600):
            raise CommandError(f"{file} has been created meanwhile; run init again")
        self.stdout.write(f"Wrote {file}")
        return admin

    def _resume(self, file: Path, questions: Questions) -> administrator.Administrator | None:
        """Continues an installation that already has a `.env`.

        Returns the administrator to create, or None if the site already has an administrator.
        """
        file_variables = env_file.read(file)
        existing.check_env_file(file, file_variables, questions)
        existing.check_shell(environ, file_variables)
        command_line.set_up()
        data_lock.lock_shared()
        servers.check_database(must_be_empty=False)
        servers.check_redis(must_be_empty=False)
        self.stdout.write(f"Kept {file}")
        return None if administrator.exists() else administrator.ask(questions)

    def _write(self, path: Path, text: str) -> None:
        if new_files.create(path, text, mode=0o644):
            self.stdout.write(f"Wrote {path}")
        elif path.read_text() == text:
            self.stdout.write(f"Kept {path}")
        else:
            self.stdout.write(f"Kept {path}, which differs. To renew it, delete it and run init.")

    def _warn_of_earlier_backups(self) -> None:
        """A site that begins again cannot back up beside the backups of its lost data."""
        from upkeep.doctor.backups import check_backups  # it needs the settings

        for finding in check_backups():
            if finding.is_problem:
                self.stdout.write(f"\nWarning: backups will fail: {finding.text}: {finding.remedy}")

    def _finish(self, start_steps: str, admin: administrator.Administrator | None) -> None:
        if admin:
            key = administrator.create(admin)
            self.stdout.write(f"\nCreated {admin.username}. Add this to an authenticator app now:")
            self.stdout.write(key)
            self._warn_of_earlier_backups()
        else:
            self.stdout.write(
                "\nThe site has an administrator already. "
                f"`{PROGRAM} enrol_staff USERNAME` prints a new key for the authenticator app."
            )
        if os.geteuid() == 0:
            self.stdout.write("\nWarning: the service will run as root. Give it a user of its own.")
        self.stdout.write(
            f"\n{start_steps}\n"
            f"Then log in at {settings.SITE_URL}/login, where a checklist has the next steps.\n"
            f"The admin is at {settings.SITE_URL}/{settings.ADMIN_PATH}\n"
            f"{'Only members' if settings.MEMBERS_ONLY else 'Everyone'} can read the site.\n"
            f"REGISTRATION in .env says who can register. It is `{settings.REGISTRATION}` now.\n"
            f"WEB_WORKERS in .env says how many processes serve the site. It is "
            f"{settings.WEB_WORKERS} now, for {machine.measure()}."
        )
        if settings.FEDERATES:
            peers = "all servers" if settings.FEDERATION == "open" else "the servers that you allow"
            self.stdout.write(
                f"The site federates with {peers}. Its domain cannot change after the first start."
            )


def _list_domains(file: Path) -> list[str]:
    hosts = [host.strip(".") for host in settings.ALLOWED_HOSTS if host != "*"]
    if not hosts:
        raise CommandError(f"ALLOWED_HOSTS: names no domain; add the site's domain in {file}")
    return list(dict.fromkeys(hosts))


def _describe_installation(file: Path) -> system_files.Installation:
    data, media = settings.DATA_DIR.absolute(), settings.MEDIA_ROOT.absolute()
    assert settings.STATIC_ROOT  # the production settings set it
    return system_files.Installation(
        user=folders.find_username(os.geteuid()),
        python=Path(sys.executable),
        script=folders.BASE_DIR / ("manage.py" if folders.IS_CHECKOUT else "__main__.py"),
        env_file=file,
        data_folders=[data] if media.is_relative_to(data) else [data, media],
        domains=_list_domains(file),
        port=settings.PORT,
        static_files=settings.STATIC_ROOT.absolute(),
        backups=(settings.BACKUP_DIR or system_files.BACKUP_FOLDER).absolute(),
    )
