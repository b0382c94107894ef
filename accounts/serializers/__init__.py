"""Serializers validate requests, and describe responses for the OpenAPI schema."""

from accounts.serializers.apps import (
    ALLOWED_APP,
    AllowedAppsAnswer,
    AppBody,
    AppTokenBody,
    BotTokenBody,
    DecisionBody,
    OAuthBody,
    RegisterByAppBody,
    TokenRequestBody,
)
from accounts.serializers.discovery import (
    DismissalBody,
    FoundUsersAnswer,
    PeopleQuery,
    SuggestionsAnswer,
    SuggestionsQuery,
    TagsAnswer,
    TagSerializer,
)
from accounts.serializers.factors import (
    ActivationAnswer,
    AuthenticatorKeyAnswer,
    FactorsAnswer,
    FirstCodeBody,
    NewPasskeyBody,
    PasskeyBody,
    PasskeyNameBody,
    RecoveryCodesAnswer,
)
from accounts.serializers.filters import (
    FILTER,
    FilterAnswer,
    FilterBody,
    FilterChangesBody,
    FilterGroupBody,
    FilterGroupIdBody,
    FiltersAnswer,
)
from accounts.serializers.lists import (
    LIST,
    ListAnswer,
    ListBody,
    ListChangesBody,
    ListsAnswer,
    ListsQuery,
    MembersQuery,
)
from accounts.serializers.preferences import (
    FeaturedTagBody,
    FeaturedTagsQuery,
    PositionBody,
    PreferencesBody,
)
from accounts.serializers.relations import (
    FOLLOW,
    MAX_MUTE_SECONDS,
    FollowAnswer,
    FollowBody,
    FollowChoicesBody,
    FollowsAnswer,
    MuteBody,
    NoteBody,
)
from accounts.serializers.sessions import (
    ApplicationAnswer,
    ConfirmSessionBody,
    CredentialsBody,
    DeleteAccountBody,
    EmailAnswer,
    EmailBody,
    ForgotBody,
    LinkBody,
    LoginBody,
    PasswordBody,
    PendingLoginBody,
    RefreshBody,
    RegisterBody,
    ResetBody,
    SecondStepBody,
    SessionAnswer,
    SessionsAnswer,
    SuspensionAnswer,
    TokensAnswer,
    UsernameBody,
)
from accounts.serializers.single_sign_on import (
    BeginSsoBody,
    CallbackBody,
    LinkByMailBody,
    LinkIdentityBody,
    RegisterIdentityBody,
)
from accounts.serializers.site import (
    AnnouncementsAnswer,
    HelloAnswer,
    SiteAnswer,
    SiteImageQuery,
    SiteQuery,
    WaitingAnswer,
)
from accounts.serializers.users import (
    OwnPeopleQuery,
    ProfileBody,
    ProfilesQuery,
    SuspendedQuery,
    UserAnswer,
    UserLookupAnswer,
    UserLookupQuery,
    UsersAnswer,
)
