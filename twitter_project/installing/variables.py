"""The variables of a new site's `.env`, and the checks of the operator's values."""

import re
from collections.abc import Mapping
from pathlib import Path
from urllib.parse import quote, unquote, urlsplit

from django.core.exceptions import ImproperlyConfigured
from marshmallow.fields import Boolean

from common.mail_checks import check_login, check_sender
from twitter_project import env_file, folders
from twitter_project.installing.questions import Questions
from twitter_project.settings import local_keys
from twitter_project.settings.addresses import SMTP_PORTS, check_url
from twitter_project.settings.languages import list_available_languages, read_languages
from upkeep import machine
from upkeep.program import COMPOSE_VARIABLES

PRODUCTION_SETTINGS = "twitter_project.settings.prod"
NO_MAIL = "none"
DEFAULT_URLS = {"DATABASE_URL": "postgres:///microblog", "REDIS_URL": "redis://127.0.0.1:6379/0"}
# The variable in which `.env` keeps the value of each flag.
VARIABLE_BY_FLAG = {
    "--domain": "ALLOWED_HOSTS",
    "--site-name": "SITE_NAME",
    "--languages": "SITE_LANGUAGES",
    "--email-url": "EMAIL_URL",
    "--email-from": "EMAIL_FROM",
    "--database-url": "DATABASE_URL",
    "--redis-url": "REDIS_URL",
    "--port": "PORT",
}
# A script that passes all of these flags expects no question, even if it runs at a terminal.
_SCRIPT_FLAGS = ("--domain", "--site-name", "--email-url", "--admin-username", "--admin-email")
_LABEL = r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?"
_DOMAIN_PATTERN = re.compile(rf"localhost|(?=.{{,253}}$)({_LABEL}\.)+(?=[a-z]){_LABEL}")
# If these variables are set in the shell, `init` uses them. They are copied to `.env`, so that the
# systemd service uses the same values.
_PATH_VARIABLES = ("DATA_DIR", "MEDIA_DIR", "BACKUP_DIR", "TLS_CA_FILE")
_INHERITED_VARIABLES = re.compile(
    r"PORT|WEB_WORKERS|S3_\w+|OIDC_\w+|PASSWORD_LOGIN|SESSION_DAYS|TWEET_LENGTH"
)


def ask(questions: Questions) -> dict[str, str]:
    """Asks the operator, and returns the site's variables with newly generated secrets."""
    servers = {
        "DATABASE_URL": _choose_url(questions, "--database-url", "postgres"),
        "REDIS_URL": _choose_url(questions, "--redis-url", "redis"),
    }
    domain = questions.ask("--domain", "Domain, such as example.com", check_domain)
    site = {
        env_file.SETTINGS_VARIABLE: PRODUCTION_SETTINGS,
        "SINGLE_PROCESS": "on",
        "WEB_WORKERS": str(machine.measure().workers),
        "ALLOWED_HOSTS": domain,
        "SITE_NAME": questions.ask("--site-name", "Name of the site", _check_name, domain),
        **_ask_for_languages(questions),
        **_ask_for_audience(questions, domain),
        "REGISTRATION": "closed",
        "LINK_PREVIEWS": "on",
        **_ask_for_mail(questions, domain),
        "NUM_PROXIES": "1",
        "PROXY_HEADERS": "forwarded",
    }
    port = questions.find_flag("--port")
    own_port = {"PORT": str(port)} if port else {}
    variables = site | servers | _inherit(questions.environment) | own_port | _generate_secrets()
    # The container's folders and servers would be wrong wherever else a backup is restored.
    left_out = COMPOSE_VARIABLES if questions.options.get("compose") else ()
    return {name: value for name, value in variables.items() if name not in left_out}


def check_domain(name: str, value: str) -> str:
    """Validates the domain, and returns it in lower case."""
    if not value.isascii():
        raise ImproperlyConfigured(f"{name}: must be in ASCII; use the form that begins with xn--")
    domain = value.lower().removesuffix(".")
    if not _DOMAIN_PATTERN.fullmatch(domain):
        raise ImproperlyConfigured(
            f"{name}: must be a domain such as example.com, without https://, a port or a path"
        )
    return domain


def _check_name(name: str, value: str) -> str:
    if not value.strip() or re.search(r"[\x00-\x1f\x7f\ud800-\udfff]", value):
        raise ImproperlyConfigured(f"{name}: must be one line of text in UTF-8")
    env_file.render({name: value})  # raises for a value that the file can't hold
    return value.strip()


def _ask_for_languages(questions: Questions) -> dict[str, str]:
    has_flag = questions.find_flag("--languages") is not None
    variable = questions.environment.get("SITE_LANGUAGES")
    if variable and not has_flag:
        return {"SITE_LANGUAGES": _check_languages("SITE_LANGUAGES", variable)}
    if _is_script(questions) and not has_flag:
        return {}
    choices = ",".join(list_available_languages())
    question = f"Languages of the pages, with the main one first; choose from {choices}"
    codes = questions.ask("--languages", question, _check_languages, "en")
    return {} if codes == "en" else {"SITE_LANGUAGES": codes}


def _check_languages(name: str, value: str) -> str:
    read_languages(name, value)
    return value


def is_on(value: str) -> bool:
    """Reads the value of a Boolean variable as `env.bool` does, before the settings exist."""
    return value in Boolean.truthy


def find_members_only(questions: Questions) -> bool | None:
    """Returns the choice that the flag or the shell's variable makes, if any."""
    flag: bool | None = questions.options.get("members_only")
    variable = questions.environment.get("MEMBERS_ONLY", "")
    if not is_on(variable):
        return False if flag is None and variable in Boolean.falsy else flag
    if flag is False:
        raise ImproperlyConfigured("MEMBERS_ONLY: contradicts --no-members-only; unset it")
    return True


def find_federation(questions: Questions) -> str | None:
    """Returns the mode that the flag or the shell's variable chooses, if any."""
    flag, variable = questions.find_flag("--federation"), questions.environment.get("FEDERATION")
    if flag is None:
        return _check_federation("FEDERATION", variable) if variable else None
    if variable and variable != flag:
        raise ImproperlyConfigured("FEDERATION: contradicts --federation; unset it")
    return _check_federation("--federation", flag)


def _ask_for_audience(questions: Questions, domain: str) -> dict[str, str]:
    """Returns the variables for who reads the site. Federation is final, so it is not suggested."""
    mode = find_federation(questions)
    if mode in (None, "off") and _ask_members_only(questions):
        # Some members of a club come only once a month, and its notices are long.
        return {"MEMBERS_ONLY": "on", "SESSION_DAYS": "90", "TWEET_LENGTH": "2000"}
    if mode is None and domain != "localhost" and not _is_script(questions):
        question = (
            "May people on other servers, such as Mastodon, follow your users? The domain can then "
            "never change.\nType open (all servers), listed (those that you allow) or off"
        )
        mode = questions.ask("--federation", question, _check_federation, "off")
    if mode is None or mode == "off":
        return {}
    if find_members_only(questions):
        raise ImproperlyConfigured("--federation: must be off for a members-only site")
    if domain == "localhost":
        raise ImproperlyConfigured("--federation: needs a domain that other servers can reach")
    return {"FEDERATION": mode}


def _check_federation(name: str, value: str) -> str:
    if value.lower() not in ("off", "open", "listed"):
        raise ImproperlyConfigured(f"{name}: must be off, open or listed")
    return value.lower()


def _is_script(questions: Questions) -> bool:
    return all(map(questions.find_flag, _SCRIPT_FLAGS))


def _ask_members_only(questions: Questions) -> bool:
    if (choice := find_members_only(questions)) is not None:
        return choice
    if _is_script(questions):
        return True
    question = "Who may read the site? Type members or everyone"
    return questions.ask("readers", question, _check_readers, "members") == "members"


def _check_readers(name: str, value: str) -> str:
    if value.lower() not in ("members", "everyone"):
        raise ImproperlyConfigured(f"{name}: must be members or everyone")
    return value.lower()


def _choose_url(questions: Questions, flag: str, scheme: str) -> str:
    """Returns a server's URL and checks its scheme. The settings check the rest of the URL."""
    variable = VARIABLE_BY_FLAG[flag]
    if url := questions.find_flag(flag):
        _refuse_password(flag, url, f"set {variable} to the URL instead")
    url = url or questions.environment.get(variable) or DEFAULT_URLS[variable]
    if not url.startswith(scheme):
        raise ImproperlyConfigured(f"{variable}: must begin with {scheme}://")
    return url


def _refuse_password(flag: str, url: str, remedy: str) -> None:
    if re.search(r"://[^/:]*:.*@|[?&]password=", url):
        raise ImproperlyConfigured(
            f"{flag}: must not contain a password, because others can read it there; {remedy}"
        )


def _ask_for_mail(questions: Questions, domain: str) -> dict[str, str]:
    if questions.find_flag("--email-url") is None and questions.environment.get("EMAIL_URL"):
        url = questions.environment["EMAIL_URL"]
        _check_email_url("EMAIL_URL", url)
    else:
        question = f"Mail server, such as smtp+tls://USER@mail.example.com, or {NO_MAIL}"
        url = questions.ask("--email-url", question, _check_mail_server)
        if url == NO_MAIL:
            return {}
        url = _add_password(questions, url)
    sender = questions.ask("--email-from", "Sender of mail", _check_sender, f"microblog@{domain}")
    return {"EMAIL_URL": url, "EMAIL_FROM": sender}


def _check_mail_server(name: str, url: str) -> str:
    if url != NO_MAIL:
        _refuse_password(name, url, "leave it out, and init asks for it")
        _check_email_url(name, url)
    return url


def _add_password(questions: Questions, url: str) -> str:
    parts = urlsplit(url)
    if not parts.username:
        return url
    user, host = quote(parts.username, safe="%"), parts.netloc.rpartition("@")[2]

    def join(password: str) -> str:
        return parts._replace(netloc=f"{user}:{quote(password, safe='')}@{host}").geturl()

    def check(name: str, password: str) -> str:
        _check_email_url(name, join(password))
        return password

    return join(questions.ask_password("EMAIL_PASSWORD", "Password on the mail server", check))


def _check_email_url(name: str, url: str) -> None:
    parts = check_url(name, url, SMTP_PORTS)
    check_login(name, unquote(parts.username or ""), unquote(parts.password or ""))


def _check_sender(name: str, value: str) -> str:
    check_sender(name, value)
    return _check_name(name, value)


def _inherit(environment: Mapping[str, str]) -> dict[str, str]:
    paths = {name: Path(environment[name]) for name in _PATH_VARIABLES if environment.get(name)}
    if not folders.IS_CHECKOUT:  # the default depends on variables that the service lacks
        paths["DATA_DIR"] = folders.find_data_folder()
    other_variables = {
        name: value for name, value in environment.items() if _INHERITED_VARIABLES.fullmatch(name)
    }
    variables = {name: str(path.absolute()) for name, path in paths.items()} | other_variables
    return {name: value for name, value in variables.items() if value}


def _generate_secrets() -> dict[str, str]:
    """Generates the secret keys. A site on one server does not need GRPC_TOKEN_KEYS."""
    keys = local_keys.generate()
    return {
        "SECRET_KEY": keys["secret_key"],
        "JWT_SIGNING_KEY": keys["signing_key"].splitlines()[1],
        "JWT_VERIFYING_KEY": keys["verifying_key"].splitlines()[1],
    }
