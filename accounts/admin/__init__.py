from accounts.admin import (
    admission,
    announcements,
    digest,
    follows,
    roles,
    site_pages,
    site_profile,
    users,
)
