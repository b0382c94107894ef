"""The user model, with its manager. Its queryset is in `accounts.models.user_queries`."""

from typing import Any, ClassVar

from django.conf import settings
from django.contrib.auth.hashers import check_password, make_password
from django.contrib.auth.models import AbstractBaseUser, BaseUserManager, PermissionsMixin
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.db.models.functions import Lower
from django.utils import timezone
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext_lazy, pgettext_lazy

from accounts.auth import demo_password
from accounts.models.folded_names import FoldedNameField
from accounts.models.former_usernames import FormerUsername
from accounts.models.name_words import (
    FOLDED_NAMES,
    SHOWN_NAME,
    Bytewise,
    FirstWord,
    LastWord,
    WordIndex,
    Words,
)
from accounts.models.profile_words import ProfileWordsField
from accounts.models.user_queries import UserQuerySet
from accounts.passwords import find_problem, normalize_password
from accounts.usernames import MAX_LENGTH, is_reserved, is_username
from common.email_domains import with_ascii_domain
from common.ids import new_id
from grpc_services.domain.constants import EVERYONE

# The value of `User.federates_from` for a user who shares nothing with other servers.
NOT_SHARING = 0


class EmailState(models.TextChoices):
    # Password reset links are sent to addresses in the states CONFIRMED and ASSUMED.
    CONFIRMED = "confirmed", pgettext_lazy("e-mail address", "Confirmed")
    # The account predates e-mail confirmation, or a command created it.
    ASSUMED = "assumed", pgettext_lazy("e-mail address", "Assumed")
    UNCONFIRMED = "unconfirmed", pgettext_lazy("e-mail address", "Unconfirmed")
    # The address's owner removed it from the account: see `accounts.usernames.placeholder_email`.
    RELEASED = "released", pgettext_lazy("e-mail address", "Released")


class EmailNotice(models.TextChoices):
    # No confirmation mail was queued when the account was created, or since.
    UNSENT = "unsent"
    # An administrator replaced the address, and the user has not acknowledged that yet.
    CORRECTED = "corrected"


class Intervention(models.TextChoices):
    CHANGED_EMAIL = "changed_email"
    TRUSTED_EMAIL = "trusted_email"
    REMOVED_FACTORS = "removed_factors"
    DISABLED_PASSWORD = "disabled_password"  # noqa: S105 the name of an action
    UNLINKED_SSO = "unlinked_sso", "Unlinked single sign-on"
    LINKED_SSO = "linked_sso", "Linked single sign-on"


class UserManager(BaseUserManager["User"].from_queryset(UserQuerySet)):  # type: ignore[misc]
    def is_taken(self, username: str) -> bool:
        """Returns whether an account has or had this username."""
        return self.named(username).exists() or FormerUsername.is_former(username)

    def get_by_natural_key(self, username: str | None) -> User:
        user: User = self.named(username or "").get()
        return user

    def create_superuser(self, username: str, email: str, password: str | None, **_: Any) -> User:
        """Creates a superuser.

        Raises `ValidationError` for values that registration would refuse.
        """
        email = with_ascii_domain(email)
        if self.is_taken(username):
            raise ValidationError(f"username: {username} is taken; choose another")
        if self.with_email(email).exists():
            raise ValidationError(f"email: {email} is taken; choose another")
        if is_reserved(username) or not is_username(username):
            raise ValidationError(
                f"username: {username!r} is reserved or malformed; choose another"
            )
        if not email.isascii():
            raise ValidationError(f"email: {email} is not an e-mail address")
        user = User(id=new_id(), username=username, email=email)
        if password is not None and (problem := find_problem(password, user)):
            raise ValidationError(f"password: {problem}")
        user.is_staff = user.is_superuser = True
        user.set_password(password)
        user.save(using=self._db)
        return user


class User(AbstractBaseUser, PermissionsMixin):
    """An account. On deletion, the row is removed at once and its follows in the background."""

    id = models.BigIntegerField(gettext_lazy("Id"), primary_key=True)
    # unique ignoring case; shown only to the account's owner
    email = models.EmailField(max_length=254)
    email_state = models.CharField(
        gettext_lazy("Email state"),
        max_length=11,
        choices=EmailState,
        default="assumed",
        db_default="assumed",
    )
    # an `EmailNotice` that the pages show to the user, or empty
    email_notice = models.TextField(blank=True, default="", db_default="")
    # a pending address, which replaces `email` once it is confirmed; not unique
    new_email = models.EmailField(max_length=254, blank=True, default="", db_default="")
    # Unique ignoring case, and shown as typed. A remote person has `~` and the id instead.
    username = models.CharField(max_length=MAX_LENGTH)
    # the last change of the username
    renamed_at = models.DateTimeField(null=True, blank=True)
    # `name@host` for a person on another server, and null for a local user; unique ignoring case
    handle = models.TextField(null=True, blank=True)  # noqa: DJ001
    # a remote person's page on their own server
    url = models.TextField(gettext_lazy("Url"), blank=True, default="", db_default="")
    # a remote person's custom emoji: see `grpc_services.clients.emojis`
    emojis = models.TextField(blank=True, default="", db_default="")
    # Null until the user has decided on sharing, then `NOT_SHARING` or the id at which sharing
    # began. Read it through `has_decided_on_sharing`, `is_sharing` and `sharing_start_id`.
    federates_from = models.BigIntegerField(null=True, blank=True)
    # The remote accounts that may move their followers here: a list of `{"user_id", "username",
    # "uri"}`. These are copies, because servers still check an alias after its account is deleted.
    aliases = models.JSONField(null=True, blank=True)
    # the account that the profile names as its successor; it may have been deleted
    moved_to_id = models.BigIntegerField(null=True, blank=True)
    # free text; if it is empty, the username is shown
    display_name = models.CharField(gettext_lazy("Display name"), max_length=50, blank=True)
    # see `accounts.models.folded_names`
    folded_name = FoldedNameField(editable=False, blank=True, default="", db_default="")
    # up to `MAX_BIO_LENGTH` characters, or `MAX_REMOTE_BIO_LENGTH` for a remote person
    bio = models.TextField(gettext_lazy("Bio"), blank=True)
    website = models.CharField(
        gettext_lazy("Website"), max_length=200, blank=True, default="", db_default=""
    )
    location = models.CharField(
        gettext_lazy("Location"), max_length=30, blank=True, default="", db_default=""
    )
    # up to four pairs of a name and a value, as a JSON array of arrays
    fields = models.TextField(blank=True, default="", db_default="")
    # see `accounts.models.profile_words`; empty for a remote person
    profile_words = ProfileWordsField(editable=False, blank=True, default="", db_default="")
    # copies of the profile images' metadata, as JSON: see `grpc_services.clients.media`
    avatar = models.TextField(blank=True, default="", db_default="")
    header = models.TextField(blank=True, default="", db_default="")
    # true if new followers need the user's approval
    locked = models.BooleanField(default=False, db_default=False)
    # true from when the account is unlocked until all pending follow requests are accepted
    unlocking = models.BooleanField(default=False, db_default=False)
    # hides the lists of followers and followed users from others; the counts remain public
    hides_follows = models.BooleanField(default=False, db_default=False)
    # Keeps the user's tweets out of other people's searches; hashtags still list them. It is true
    # for a remote person who is not `indexable`.
    hides_from_search = models.BooleanField(default=False, db_default=False)
    # the user declares that a program writes the account's tweets
    bot = models.BooleanField(default=False, db_default=False)
    # who may start a chat with this user: see `grpc_services.domain.constants.MessagesFrom`
    messages_from = models.CharField(max_length=9, default="everyone", db_default="everyone")
    # the defaults for new tweets
    reply_policy = models.CharField(max_length=9, default=EVERYONE, db_default=EVERYONE)
    quote_policy = models.CharField(max_length=9, default=EVERYONE, db_default=EVERYONE)
    # posted minus deleted tweets, updated by the tweets service's worker; briefly negative if a
    # deletion is counted before its creation
    num_tweets = models.BigIntegerField(default=0)
    # the day of the newest tweet that `num_tweets` has counted, in UTC; deletions don't change it
    last_tweeted_on = models.DateField(null=True, blank=True)
    # the number of `Follow` rows with this user as `following`; updated in the same transaction
    num_followers = models.BigIntegerField(default=0)
    # the number of `Follow` rows with this user as `follower`
    num_following = models.BigIntegerField(default=0)
    # Incremented under the row's lock whenever this user follows or unfollows. It gives these
    # changes a reliable order, which timestamps from different hosts cannot do.
    follows_version = models.BigIntegerField(default=0, db_default=0)
    created_at = models.DateTimeField(default=timezone.now)
    # the id and the note of the invitation that admitted the user; copies, which outlast it
    invitation_id = models.BigIntegerField(null=True, blank=True)
    invitation = models.TextField(gettext_lazy("Invitation"), blank=True, default="", db_default="")
    # when staff suspended the account; null while it is active
    suspended_at = models.DateTimeField(gettext_lazy("Suspended at"), null=True, blank=True)
    # when a moderator marked the member as left, which ends their access and hides nothing
    left_at = models.DateTimeField(null=True, blank=True)
    # true if a `Restriction` keeps the account out of search, trends and public lists
    limited = models.BooleanField(default=False, db_default=False)
    # incremented to end all sessions: a token that carries a lower epoch is invalid
    session_epoch = models.IntegerField(default=0)
    # True if every log-in needs a second factor. Otherwise a `TOTPDevice` guards only the admin.
    two_factor = models.BooleanField(default=False, db_default=False)
    # the number of wrong codes since a second factor was last accepted
    num_wrong_codes = models.IntegerField(default=0, db_default=0)
    # the password links that administrators made, oldest first: a list of `{"maker", "made_at"}`
    password_links = models.JSONField(null=True, blank=True)
    # What else staff did to the account's access, oldest first: a list of `{"kind", "maker",
    # "made_at", "epoch"}`. The kind is an `Intervention`. The operator's maker is empty.
    interventions = models.JSONField(null=True, blank=True)
    # may sign in to the admin
    is_staff = models.BooleanField(default=False)

    USERNAME_FIELD = "username"
    EMAIL_FIELD = "email"
    REQUIRED_FIELDS: ClassVar = ["email"]

    objects = UserManager()

    class Meta:
        verbose_name = gettext_lazy("member")
        verbose_name_plural = gettext_lazy("members")
        constraints: ClassVar = [
            models.UniqueConstraint(Lower("username"), name="accounts_user_username_unique"),
            models.UniqueConstraint(Lower("email"), name="accounts_user_email_unique"),
            models.UniqueConstraint(
                Lower("handle"),
                condition=Q(handle__isnull=False),
                name="accounts_user_handle_unique",
            ),
            models.CheckConstraint(
                condition=Q(num_followers__gte=0) & Q(num_following__gte=0),
                name="accounts_user_counters_not_negative",
            ),
        ]
        indexes: ClassVar = [
            models.Index(
                fields=["id"],
                condition=Q(hides_from_search=True, handle=None),
                name="accounts_user_hiding",
            ),
            # This index serves `UserQuerySet.with_handle_prefix`
            models.Index(
                Bytewise(Lower("handle")),
                condition=Q(handle__isnull=False),
                name="accounts_user_handle_prefix",
            ),
            # This index serves `UserQuerySet.with_shown_name_prefix` and the page *Members*
            models.Index(SHOWN_NAME, "id", name="accounts_user_shown_name"),
            # These three serve `accounts.selectors.misspelt`
            models.Index(Bytewise(Lower("display_name")), name="accounts_user_display_name"),
            models.Index(Lower(FirstWord("display_name")), name="accounts_user_first_word"),
            models.Index(Lower(LastWord("display_name")), name="accounts_user_last_word"),
            # This index serves `UserQuerySet.with_words`
            WordIndex(Words(FOLDED_NAMES), name="accounts_user_folded_words"),
            # This index serves `UserQuerySet.with_profile_words`
            WordIndex(Words("profile_words"), name="accounts_user_profile_words"),
            # Speeds up the admin's filters, which match few rows
            models.Index(
                fields=["-id"],
                condition=Q(suspended_at__isnull=False),
                name="accounts_user_suspended",
            ),
            models.Index(fields=["-id"], condition=Q(is_staff=True), name="accounts_user_staff"),
            # Speeds up the relay, which watches for these rows
            models.Index(
                fields=["id"], condition=Q(unlocking=True), name="accounts_user_unlocking"
            ),
        ]

    def __str__(self) -> str:
        return self.public_name

    def set_password(self, raw_password: str | None) -> None:
        super().set_password(None if raw_password is None else normalize_password(raw_password))

    @property
    def has_public_password(self) -> bool:
        demo_name = self.email.partition("@")[0] if self.renamed_at else self.username
        return demo_password.is_public(
            username=demo_name, email=self.email, password_hash=self.password
        )

    @property
    def is_barred_demo(self) -> bool:
        """Whether nobody may log in, because the password is the demo's and DEMO_LOGINS is off."""
        return not settings.DEMO_LOGINS and self.has_public_password

    def check_password(self, raw_password: str | None) -> bool:
        """Checks the password, and refuses the public demo password unless DEMO_LOGINS is on.

        That rule is here because every log-in by password calls this method.
        """
        return self._matches_password(raw_password) and not (self.is_remote or self.is_barred_demo)

    def _matches_password(self, raw_password: str | None) -> bool:
        """Tries the password in Unicode composed form, then as typed, as older hashes require.

        Rehashes a correct password whose hash has an old form or cost. A wrong password that is not
        typed in composed form costs two hashes.
        """
        if raw_password is None:
            return False
        composed = normalize_password(raw_password)
        if check_password(composed, self.password, lambda _: self._rehash(composed)):
            return True
        if composed == raw_password or not check_password(raw_password, self.password):
            return False
        self._rehash(composed)
        return True

    def _rehash(self, password: str) -> None:
        encoded = make_password(password)
        # Skips the update if another request changed the password.
        if User.objects.filter(id=self.id, password=self.password).update(password=encoded):
            self.password = encoded

    def get_session_auth_hash(self) -> str:
        """Adds the epoch to Django's hash, so that ending all sessions also ends admin sessions."""
        text = f"{self.session_epoch} {self.password}"
        return salted_hmac("accounts.User", text, algorithm="sha256").hexdigest()

    def list_interventions(self) -> list[dict[str, str]]:
        """Returns the records as the account's owner sees them, without the operator's."""
        names = ("kind", "maker", "made_at")
        records = (record for record in self.interventions or () if record["maker"])
        return [{name: record[name] for name in names} for record in records]

    @property
    def is_remote(self) -> bool:
        return self.handle is not None

    @property
    def has_left(self) -> bool:
        return self.left_at is not None

    @property
    def has_decided_on_sharing(self) -> bool:
        return self.federates_from is not None

    @property
    def is_sharing(self) -> bool:
        """Whether the user shares their profile and new tweets with other servers."""
        return self.federates_from not in (None, NOT_SHARING)

    @property
    def sharing_start_id(self) -> int:
        """Only tweets with a greater id go to other servers. It is 0 unless `is_sharing`."""
        return self.federates_from or NOT_SHARING

    @property
    def public_name(self) -> str:
        """The `username` in responses, which is the handle for a remote person."""
        return self.handle or self.username

    @property
    def name_for_display(self) -> str:
        return self.display_name or self.public_name

    @property
    def has_trusted_email(self) -> bool:
        """Whether we trust that the account's owner reads the mailbox `email`."""
        return self.email_state in (EmailState.CONFIRMED, EmailState.ASSUMED)

    @property
    def has_privileges(self) -> bool:
        """Whether only superusers may edit, suspend and restore this account."""
        return self.is_staff or self.is_superuser

    @property
    def is_administrator(self) -> bool:
        return self.is_staff and self.is_superuser

    @property
    def is_moderator(self) -> bool:
        """Whether this account may view the queue of reports. Only staff cause a database query."""
        return self.is_staff and self.has_perm("moderation.view_case")

    @property
    def is_active(self) -> bool:  # type: ignore[override]
        return self.suspended_at is None
