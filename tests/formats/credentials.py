"""The secrets that users, their apps and their devices hold for the test data.

A server stores only their digests or public keys. They do not belong to any real site.
"""

from dataclasses import dataclass, field

from tests.formats.people import Json


@dataclass
class Credentials:
    app: Json = field(default_factory=dict)  # the response to its registration
    unused_app: Json = field(default_factory=dict)  # has never had a token
    tokens: dict[str, str] = field(default_factory=dict)  # OAuth tokens, by `app_of`
    authorization_code: str = ""  # not yet exchanged for a token
    cookies: dict[str, str] = field(default_factory=dict)  # from a browser that is logged in
    refresh_token: str = ""
    devices: dict[str, Json] = field(default_factory=dict)  # their private keys, by name
    invitations: dict[str, str] = field(default_factory=dict)  # their codes, by note
    confirmation_link: str = ""  # from an e-mail
    # Uploads in Base64, by name. Another version of Pillow would encode the images differently.
    removed_images: dict[str, str] = field(default_factory=dict)

    # The fields below exist from format 5 on.
    listed_session: str = ""  # the refresh token of a session in wendy's list
    listed_session_id: str = ""
    freed_upload: str = ""  # the id of an image whose tweet is deleted
    banned_link: str = ""  # moderators have removed its preview
    actors: dict[str, Json] = field(default_factory=dict)  # remote people's documents, by name
    actors_key: str = ""  # their private key, as DER in Base64
    activities: dict[str, Json] = field(default_factory=dict)  # a peer has sent or received them
    public_key: str = ""  # trent's key, as a peer has fetched it
    # Only the club has these second factors.
    authenticator_key: str = ""
    recovery_codes: list[str] = field(default_factory=list)  # the first one is spent
    passkey: dict[str, str] = field(default_factory=dict)  # its id and private key, in hexadecimal

    # The fields below exist from format 6 on.
    password_link: str = ""  # the administrator has made it for zelda
    stamps: dict[str, str] = field(default_factory=dict)  # their ids, by the text of the quote

    # The field below exists from format 7 on, and only the club has it.
    reclaim_link: str = ""  # from the e-mail to gwen's former address
